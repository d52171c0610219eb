using System.Diagnostics;
using System.Globalization;
using System.IO.Compression;
using System.Security.Cryptography;
using ProductPlatform.Server.OffSite;
using ProductPlatform.TestEnvironment;
using SavedBackup = ProductPlatform.Operations.Backups.Backup;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests the copies of a server with the real restic and a folder. <c>./test install</c> uses a bucket and SFTP.</summary>
public sealed class CopyRepositoryTests : IAsyncLifetime, IDisposable
{
    private const int PhotoBytes = 2_000_000;

    // restic doesn't count back from a time in the future.
    private static readonly DateTimeOffset Today = new(2026, 3, 20, 3, 0, 0, TimeSpan.Zero);
    private static readonly OffSiteSeries Shop = new("shop.example-1");
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly TemporaryData _data = new();
    private readonly byte[] _photo = RandomNumberGenerator.GetBytes(PhotoBytes);

    private OffSiteKeys Keys => new(Path.Combine(_data.Folder, "my copies"), "Ofen-und-Glasur", new Dictionary<string, string>());

    private OffSiteRepository Copies => new(Keys, _data.Folder);

    public async Task InitializeAsync()
    {
        Requires.Program("restic");
        Assert.False(await Copies.ExistsAsync(None));
        await Copies.CreateAsync(None);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    public void Dispose() => _data.Dispose();

    [Fact]
    public async Task A_photo_is_sent_once_and_a_copy_replaces_a_damaged_backup()
    {
        await Copies.AddAsync(CreateBackup(daysAgo: 1), Shop, None);
        var backup = CreateBackup(daysAgo: 0);
        await Copies.AddAsync(backup, Shop, None);
        await File.WriteAllTextAsync(backup.GetPath("pictures/vase.webp"), "damaged");

        var copy = OffSiteChoice.Choose(await Copies.ListAsync(None), id: null);
        var fetched = await OffSiteDownload.FetchAsync(Copies, copy, Path.GetDirectoryName(backup.Folder)!, None);

        Assert.InRange(ListFiles().Sum(file => file.Length), PhotoBytes, PhotoBytes * 1.1);
        Assert.Equal((backup, "1.3.0+0123abc", "1.3.0+0123abc"), (fetched, fetched.Version, copy.Version));
        Assert.Equal(_photo, await File.ReadAllBytesAsync(fetched.GetPath("pictures/vase.webp")));
    }

    [Fact]
    public async Task A_server_keeps_recent_and_monthly_copies_and_all_those_of_other_servers()
    {
        foreach (var days in (int[])[41, 40])
            await Copies.AddAsync(CreateBackup(days), new OffSiteSeries("shop.example-lost"), None);
        foreach (var days in (int[])[60, 31, 30, 15, 13, 0])
            await Copies.AddAsync(CreateBackup(days), Shop, None);

        await Copies.PruneAsync(Shop, keptDays: 14, None);

        Assert.Equal([60, 41, 40, 30, 13, 0], (await Copies.ListAsync(None)).Select(copy => (Today - copy.Time).Days));
    }

    [Fact]
    public async Task The_lock_of_a_running_program_is_named_and_that_of_a_killed_one_is_removed()
    {
        var start = new ProcessStartInfo("restic", ["backup", "--stdin", "--quiet", "--no-cache", $"--repo={Keys.Repository}"])
        {
            RedirectStandardInput = true,
            Environment = { [OffSiteKeys.PasswordVariable] = Keys.Password },
        };
        using var other = Process.Start(start)!;
        await Eventually.IsTrueAsync(() => Task.FromResult(ListFiles("locks").Any(file => file.Name.Length == 64)), "restic has its lock");

        await Copies.AddAsync(CreateBackup(daysAgo: 1), Shop, None);
        Assert.Equal(ResticCause.Locked, (await Assert.ThrowsAsync<ResticException>(() => Copies.CheckAsync(readsAll: false, None))).Cause);

        other.Kill();
        await other.WaitForExitAsync();
        await Copies.AddAsync(CreateBackup(daysAgo: 0), Shop, None);
        await Copies.CheckAsync(readsAll: false, None);
    }

    [Fact]
    public async Task A_wrong_password_and_a_damaged_copy_are_noticed()
    {
        await Copies.AddAsync(CreateBackup(daysAgo: 0), Shop, None);
        await Copies.ReadBackAsync(Shop, None);
        var stranger = new OffSiteRepository(Keys with { Password = "Ofen-und-Ton" }, _data.Folder);
        var largest = ListFiles("data").MaxBy(file => file.Length)!;
        largest.IsReadOnly = false;
        await File.WriteAllBytesAsync(largest.FullName, new byte[largest.Length]);

        var refusal = await Assert.ThrowsAsync<ResticException>(() => stranger.ExistsAsync(None));

        Assert.StartsWith($"The password doesn't open the copies in {Keys.Repository}.", refusal.Message, StringComparison.Ordinal);
        await Assert.ThrowsAsync<ResticException>(() => Copies.ReadBackAsync(Shop, None));
        Assert.Equal(ResticCause.Other, (await Assert.ThrowsAsync<ResticException>(() => Copies.CheckAsync(readsAll: true, None))).Cause);
    }

    [Fact]
    public async Task The_test_of_a_new_key_leaves_nothing_behind_and_keeps_the_copies()
    {
        await Copies.AddAsync(CreateBackup(daysAgo: 0), Shop, None);
        var before = ListNames();

        await Copies.ProveDeletionAsync(None);
        Assert.NotEqual(before, ListNames());
        await Copies.DeleteUnusedAsync(None);

        Assert.Equal(before, ListNames());

        string[] ListNames() => [.. ListFiles("data").Concat(ListFiles("snapshots")).Select(file => file.Name).Order()];
    }

    private FileInfo[] ListFiles(string folder = "") =>
        new DirectoryInfo(Path.Combine(Keys.Repository, folder)).GetFiles("*", SearchOption.AllDirectories);

    private SavedBackup CreateBackup(int daysAgo)
    {
        var backup = SavedBackup.Name(Path.Combine(_data.Folder, "backups"), Today.AddDays(-daysAgo));
        Directory.CreateDirectory(backup.GetPath("pictures"));
        string[] files = ["main.sql.gz", "admin.sql.gz", "pictures/vase.webp", "version"];
        foreach (var dump in files[..2])
        {
            using var writer = new StreamWriter(new GZipStream(File.Create(backup.GetPath(dump)), CompressionMode.Compress));
            writer.WriteLine(string.Create(CultureInfo.InvariantCulture, $"-- Dump completed {daysAgo} days ago"));
        }

        File.WriteAllBytes(backup.GetPath(files[2]), _photo);
        File.WriteAllText(backup.GetPath(files[3]), "1.3.0+0123abc\n");
        File.WriteAllLines(
            backup.GetPath(SavedBackup.ChecksumFile),
            files.Select(file => $"{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(backup.GetPath(file))))}  {file}")
        );
        return backup;
    }
}
