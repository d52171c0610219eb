using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests that backups contain the uploaded pictures. The databases are simulated.</summary>
public sealed class PictureBackupTests : IDisposable
{
    private const string Address = "Server=localhost;Database=db;User ID=user";

    private const string ReadOptions = "[[ $1 != --defaults-file=* ]] || cat \"${1#*=}\" >/dev/null; ";

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("productplatform-pictures-");
    private readonly string _backups;
    private readonly string _pictures;
    private readonly string _programs;

    public PictureBackupTests()
    {
        _backups = Path.Combine(_folder.FullName, "backups");
        _pictures = _folder.CreateSubdirectory("pictures").FullName;
        _programs = new FakePrograms(_folder.FullName)
            .Add("mariadb-dump", ReadOptions + "echo '-- Dump completed'")
            .Add("mariadb", ReadOptions + "[[ \"$*\" != *information_schema* ]] || exec echo 0; cat >/dev/null")
            .Folder;
    }

    public void Dispose() => _folder.Delete(recursive: true);

    [Fact]
    public async Task Pictures_are_saved_checked_and_restored()
    {
        await File.WriteAllTextAsync(Path.Combine(_pictures, "a.webp"), "a");
        await File.WriteAllTextAsync(Path.Combine(_pictures, "b.webp"), "b");
        var moved = await CreateEarlierBackupAsync();
        File.Delete(Path.Combine(_pictures, "a.webp"));
        await File.WriteAllTextAsync(Path.Combine(_pictures, "c.webp"), "c");
        var backup = await RunAsync("create", _backups);

        Assert.Equal(["a.webp", "b.webp"], NamesIn(Path.Combine(moved, "pictures")));
        Assert.Equal(["b.webp", "c.webp"], NamesIn(Path.Combine(backup, "pictures")));
        Assert.Equal($"{backup} is complete.", await RunAsync("check", backup));
        Directory.Delete(_pictures, recursive: true);
        await RunAsync("restore", backup);
        Assert.Equal(["b.webp", "c.webp"], NamesIn(_pictures));

        File.Delete(Path.Combine(backup, "pictures", "b.webp"));
        Assert.Contains("pictures is incomplete", await RunAsync("check", backup), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("phoxo")]
    public async Task A_damaged_picture_is_detected_and_does_not_reach_the_next_backup(string damaged)
    {
        await File.WriteAllTextAsync(Path.Combine(_pictures, "a.webp"), "photo");
        var earlier = await CreateEarlierBackupAsync();
        await File.WriteAllTextAsync(Path.Combine(earlier, "pictures", "a.webp"), damaged);

        var backup = await RunAsync("create", _backups);

        Assert.Contains("a.webp", await RunAsync("check", earlier), StringComparison.Ordinal);
        Assert.DoesNotContain("Restored", await RunAsync("restore", earlier), StringComparison.Ordinal);
        Assert.Equal("photo", await File.ReadAllTextAsync(Path.Combine(backup, "pictures", "a.webp")));
    }

    [Fact]
    public async Task A_damaged_original_is_reported_and_does_not_change_the_earlier_backup()
    {
        await File.WriteAllTextAsync(Path.Combine(_pictures, "a.webp"), "photo");
        var earlier = await CreateEarlierBackupAsync();
        await File.WriteAllTextAsync(Path.Combine(_pictures, "a.webp"), "phoxo");

        Assert.Contains("a.webp has changed", await RunAsync("create", _backups), StringComparison.Ordinal);
        Assert.Equal($"{earlier} is complete.", await RunAsync("check", earlier));
    }

    [Fact]
    public async Task A_missing_picture_folder_is_reported()
    {
        Directory.Delete(_pictures);

        Assert.Contains($"{_pictures} doesn't exist", await RunAsync("create", _backups), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_backup_without_checksums_of_pictures_can_be_restored()
    {
        await File.WriteAllTextAsync(Path.Combine(_pictures, "a.webp"), "photo");
        var earlier = await CreateEarlierBackupAsync();
        var checksums = Path.Combine(earlier, "SHA256SUMS");
        await File.WriteAllLinesAsync(checksums, (await File.ReadAllLinesAsync(checksums)).Take(2));

        Assert.Contains("Restored the pictures.", await RunAsync("restore", earlier), StringComparison.Ordinal);
    }

    private async Task<string> CreateEarlierBackupAsync()
    {
        var earlier = Path.Combine(_backups, "20260101T000000Z");
        Directory.Move(await RunAsync("create", _backups), earlier);
        return earlier;
    }

    private static IEnumerable<string> NamesIn(string folder) =>
        Directory.GetFiles(folder).Select(file => Path.GetFileName(file)).Order(StringComparer.Ordinal);

    /// <summary>Returns the output, or the error message.</summary>
    private async Task<string> RunAsync(params string[] arguments)
    {
        var result = await Cli.Wrap(Requires.Program("bash"))
            .WithArguments([Path.Combine(Repository.Root, "deploy", "backup"), .. arguments])
            .WithEnvironmentVariables(environment =>
                environment
                    .Set("PATH", $"{_programs}:/usr/bin:/bin")
                    .Set("ConnectionStrings__maindb", Address)
                    .Set("ConnectionStrings__admindb", Address)
                    .Set("Pictures__Folder", _pictures)
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        return (result.StandardOutput + result.StandardError).Trim();
    }
}
