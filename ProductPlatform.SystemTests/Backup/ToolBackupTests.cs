using CliWrap;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests the commands <c>create</c>, <c>check</c> and <c>repair</c> of containers.</summary>
public sealed class ToolBackupTests : IAsyncLifetime, IDisposable
{
    private const string Name = "0123456789abcdef0123456789abcdef";
    private const string Photo = "RIFF\u0005\0\0\0photo";

    private readonly TemporaryData _files = new();
    private Scenario _scenario = null!;

    private string Backups => Path.Combine(_files.Folder, "backups");

    private string Pictures => Path.Combine(_files.Folder, "pictures");

    private (string, string)[] Settings => [("Pictures__Folder", Pictures), ("KEEP_DAYS", "30")];

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    public void Dispose() => _files.Dispose();

    [Fact]
    public async Task Only_backups_older_than_the_limit_are_deleted()
    {
        foreach (var name in (string[])["20200101T021700Z", "99990101T021700Z", "20200101 by hand"])
            Directory.CreateDirectory(Path.Combine(Backups, name));

        var backup = await ToolProcess.BackUpAsync(_scenario, Backups, Settings);

        Assert.Equal(
            ((string[])[Path.GetFileName(backup), "99990101T021700Z", "20200101 by hand"]).Order(),
            Directory.GetFileSystemEntries(Backups).Select(path => Path.GetFileName(path)).Order()
        );
        Assert.True(File.Exists(Path.Combine(backup, "version")));
    }

    [Fact]
    public async Task An_invalid_number_of_days_is_refused_before_the_backup()
    {
        var result = await ToolProcess.RunAsync(_scenario, [("KEEP_DAYS", "-1")], "create", Backups);

        Assert.Equal((1, "KEEP_DAYS is '-1'. Set it to a number of days, such as 30."), (result.ExitCode, result.StandardError.Trim()));
        Assert.False(Directory.Exists(Backups));
    }

    [Theory]
    [InlineData(null)]
    [InlineData("RIFF\u0005\0\0\0phoxo")]
    public async Task An_expired_backup_stays_until_the_named_command_has_brought_its_photo_back(string? damaged)
    {
        var large = Path.Combine(Pictures, $"{Name}.webp");
        _files.Add($"pictures/{Name}.webp", Photo);
        _files.Add($"pictures/{Name}-small.webp", Photo);
        await DatabaseImage.QueryAsync(
            _scenario.AdminDatabase,
            $"INSERT INTO pictures (name, width, height, size, actor, uploaded_at) VALUES ('{Name}', 1, 1, 5, '', NOW())"
        );
        await using (var db = _scenario.OpenAdmin())
        {
            var store = new Admin.Data.Products.ProductStore(db, TimeProvider.System);
            await store.CreateAsync(new("Vase", $"https://shop.example/pictures/{Name}.webp"), 0, "test", CancellationToken.None);
        }

        var intact = Path.Combine(Backups, "20200101T021700Z");
        Directory.Move(await ToolProcess.BackUpAsync(_scenario, Backups, Settings), intact);
        File.Delete(large);
        if (damaged is not null)
            await File.WriteAllTextAsync(large, damaged);

        var failed = await ToolProcess.RunAsync(_scenario, Settings, "create", Backups);

        Assert.Equal(1, failed.ExitCode);
        Assert.Contains("run: deploy/backup repair", failed.StandardError, StringComparison.Ordinal);
        Assert.True(Directory.Exists(intact));
        Assert.True((await ToolProcess.RunAsync(_scenario, Settings, "repair", Backups)).IsSuccess);
        Assert.Equal(Photo, await File.ReadAllTextAsync(large));
        await ToolProcess.BackUpAsync(_scenario, Backups, Settings);
        Assert.False(Directory.Exists(intact));
    }

    [Fact]
    public async Task A_backup_passes_through_the_commands_of_a_pod_unchanged()
    {
        var tar = Requires.Program("tar");
        _files.Add($"pictures/{Name}.webp", Photo);
        var backup = await ToolProcess.BackUpAsync(_scenario, Backups, Settings);
        var local = Directory.CreateDirectory(Path.Combine(_files.Folder, "local")).FullName;
        var inPod = Path.Combine(_files.Folder, "in pod");

        await (
            ToolProcess.Create(_scenario, [], "pod", "pack", backup) | Cli.Wrap(tar).WithArguments(["-xf", "-", "-C", local])
        ).ExecuteAsync();
        await (
            Cli.Wrap(tar).WithArguments(["-cf", "-", "-C", local, "."]) | ToolProcess.Create(_scenario, [], "pod", "unpack", inPod)
        ).ExecuteAsync();

        Assert.Equal($"{inPod} is complete.", (await ToolProcess.RunAsync(_scenario, [], "check", inPod)).StandardOutput.Trim());
    }

    [Fact]
    public async Task Passwords_can_contain_any_character()
    {
        const string Password = "a\"b'c;d\\e=f g#$`h";
        var user = DatabaseAccounts.NewName();
        await new DatabaseAccounts(_scenario.MainDatabase).CreateAsync(
            user,
            Password.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("'", "''", StringComparison.Ordinal)
        );
        var address = new MySqlConnectionStringBuilder(_scenario.MainDatabase) { UserID = user, Password = Password };

        var backup = await ToolProcess.BackUpAsync(_scenario, Backups, ("ConnectionStrings__maindb", address.ConnectionString));

        Assert.True(new Operations.Backups.Backup(backup).HasTables());
    }
}
