using System.Security.Cryptography;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests errors during backup and restore. They must be reported and must not leave partial backups.</summary>
public sealed class BackupFailureTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-backup-").FullName;
    private readonly string _programs = Directory.CreateTempSubdirectory("productplatform-programs-").FullName;
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync()
    {
        await _scenario.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
        Directory.Delete(_programs, recursive: true);
    }

    [Theory]
    [InlineData("mariadb-dump", "{0} \"$@\" | head -c 5000", "incomplete: the end of the dump is missing")]
    [InlineData("mariadb-dump", "{0} \"$@\" | head -c 5000; exit 3", "there is no new backup")]
    [InlineData("gzip", "[ \"$1\" = -dc ] || exec /usr/bin/gzip \"$@\" >/dev/full; exec /usr/bin/gzip \"$@\"", "No space left on device")]
    public async Task A_failed_backup_leaves_no_files(string program, string script, string reason)
    {
        var before = await BackupScript.CreateAsync(_scenario, _folder);

        var result = await BackupScript.RunAsync(_scenario, Fake(program, script), "create", _folder);

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains(reason, result.StandardError, StringComparison.Ordinal);
        Assert.Equal([before], Directory.GetFileSystemEntries(_folder));
    }

    [Fact]
    public async Task A_database_that_is_not_empty_is_not_overwritten()
    {
        var backup = await BackupScript.CreateAsync(_scenario, _folder);
        await using (var db = _scenario.OpenAdmin())
        {
            db.Users.Add(new Admin.Data.Users.User { Name = "After the backup", Email = "" });
            await db.SaveChangesAsync();
        }

        // All databases are checked first, so Main's empty database must stay empty.
        await BackupScript.EmptyAsync(_scenario.MainDatabase);
        var result = await BackupScript.RunAsync(_scenario, null, "restore", backup);

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains("a restore needs an empty database", result.StandardError, StringComparison.Ordinal);
        await using var admin = _scenario.OpenAdmin();
        Assert.Equal("After the backup", (await admin.Users.SingleAsync()).Name);
        await using var main = _scenario.OpenMain();
        Assert.Equal(
            0,
            await main
                .Database.SqlQuery<int>($"SELECT COUNT(*) AS Value FROM information_schema.tables WHERE table_schema = DATABASE()")
                .SingleAsync()
        );
    }

    [Theory]
    [InlineData(false, "its checksum differs")]
    [InlineData(true, "the end of the dump is missing")]
    public async Task A_truncated_dump_is_detected(bool isChecksumValid, string reason)
    {
        var backup = await BackupScript.CreateAsync(_scenario, _folder);
        var file = Path.Combine(backup, "main.sql.gz");
        var content = await File.ReadAllBytesAsync(file);
        await File.WriteAllBytesAsync(file, content[..(content.Length / 2)]);
        if (isChecksumValid)
            await WriteChecksumsAsync(backup);
        var empty = await BackupScript.CreateEmptyScenarioAsync(await ServerPair.SharedAsync());

        var check = await BackupScript.RunAsync(empty, null, "check", backup);
        var restore = await BackupScript.RunAsync(empty, null, "restore", backup);

        Assert.All([check, restore], result =>
        {
            Assert.NotEqual(0, result.ExitCode);
            Assert.Contains(reason, result.StandardError, StringComparison.Ordinal);
        });
    }

    [Fact]
    public async Task A_restore_that_fails_in_the_second_database_leaves_both_empty()
    {
        var backup = await BackupScript.CreateAsync(_scenario, _folder);
        var empty = await BackupScript.CreateEmptyScenarioAsync(await ServerPair.SharedAsync());

        // The server closes the connection, as with a full disk.
        var result = await BackupScript.RunAsync(
            empty,
            Fake("gzip", "/usr/bin/gzip \"$@\" | sed '/^CREATE TABLE `users`/i KILL CONNECTION_ID();'"),
            "restore",
            backup
        );

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains("The databases are empty again", result.StandardError, StringComparison.Ordinal);
        await BackupScript.RestoreAsync(empty, backup);
    }

    [Fact]
    public async Task Only_backups_older_than_the_limit_are_deleted()
    {
        foreach (var name in (string[])["20200101T021700Z", "99990101T021700Z", "20200101 by hand"])
            Directory.CreateDirectory(Path.Combine(_folder, name));

        var result = await BackupScript.RunWithAsync(_scenario, [("KEEP_DAYS", "30")], "create", _folder);

        Assert.Equal(0, result.ExitCode);
        Assert.Equal(
            ((string[])[Path.GetFileName(result.StandardOutput.Trim()), "99990101T021700Z", "20200101 by hand"]).Order(),
            Directory.GetFileSystemEntries(_folder).Select(path => Path.GetFileName(path)).Order()
        );
    }

    [Theory]
    [InlineData(null)]
    [InlineData("pho")]
    [InlineData("phoxo")]
    public async Task An_expired_backup_stays_until_its_lost_or_damaged_picture_is_back(string? damaged)
    {
        using var files = new TemporaryData();
        files.Add("pictures/a.webp", "photo");
        files.Add("pictures/unused.webp", "photo");
        await DatabaseImage.QueryAsync(
            _scenario.AdminDatabase,
            "INSERT INTO pictures (name, width, height, size, actor, uploaded_at) VALUES ('a', 1, 1, 5, '', NOW())"
        );
        var pictures = Path.Combine(files.Folder, "pictures");
        (string, string)[] settings = [("Pictures__Folder", pictures), ("KEEP_DAYS", "30")];
        var intact = await CreateAsync("20200101T021700Z", exitCode: 0);
        Array.ForEach(Directory.GetFiles(pictures), File.Delete);
        if (damaged is not null)
            files.Add("pictures/a.webp", damaged);

        await CreateAsync("99990101T021700Z", exitCode: 1);

        File.Copy(Path.Combine(intact, "pictures", "a.webp"), Path.Combine(pictures, "a.webp"), overwrite: true);
        await CreateAsync("99990102T021700Z", exitCode: 0);
        Assert.False(Directory.Exists(intact));

        async Task<string> CreateAsync(string name, int exitCode)
        {
            var result = await BackupScript.RunWithAsync(_scenario, settings, "create", _folder);
            Assert.True(result.ExitCode == exitCode, $"Exit code {result.ExitCode}. {result.StandardError}");
            var backup = Path.Combine(_folder, name);
            Directory.Move(result.StandardOutput.Trim(), backup);
            return backup;
        }
    }

    [Fact]
    public async Task Command_lines_contain_no_passwords()
    {
        var arguments = Path.Combine(_programs, "arguments");

        await BackupScript.CreateAsync(_scenario, _folder, Fake("mariadb-dump", $"echo \"$0 $@\" >>{arguments}; exec {{0}} \"$@\""));

        var seen = await File.ReadAllTextAsync(arguments);
        Assert.Contains("--single-transaction", seen, StringComparison.Ordinal);
        Assert.DoesNotContain(new MySqlConnectionStringBuilder(_scenario.MainDatabase).Password, seen, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Passwords_can_contain_any_character()
    {
        const string Password = "a\"b'c;d\\e=f g#$`h";
        var user = DatabaseAccounts.NewName();
        var accounts = new DatabaseAccounts(_scenario.MainDatabase);
        await accounts.CreateAsync(
            user,
            Password.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("'", "''", StringComparison.Ordinal)
        );
        var scenario = new Scenario
        {
            Servers = _scenario.Servers,
            MainDatabase = new MySqlConnectionStringBuilder(_scenario.MainDatabase) { UserID = user, Password = Password }.ConnectionString,
            AdminDatabase = _scenario.AdminDatabase,
            Broker = _scenario.Broker,
        };

        var backup = await BackupScript.CreateAsync(scenario, _folder);

        var check = await BackupScript.RunAsync(scenario, null, "check", backup);
        Assert.EndsWith("is complete.", check.StandardOutput.Trim(), StringComparison.Ordinal);
    }

    private string Fake(string program, string script) =>
        new FakePrograms(_programs).Add(program, script.Replace("{0}", FakePrograms.Dump, StringComparison.Ordinal)).Folder;

    private static async Task WriteChecksumsAsync(string backup)
    {
        var lines = Directory
            .GetFiles(backup, "*.sql.gz")
            .Select(file => $"{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file)))}  {Path.GetFileName(file)}\n");
        await File.WriteAllTextAsync(Path.Combine(backup, "SHA256SUMS"), string.Concat(lines));
    }
}
