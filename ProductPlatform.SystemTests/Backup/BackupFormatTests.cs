using System.IO.Compression;
using System.Security.Cryptography;
using Dapper;
using MySqlConnector;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.Operations.Machine;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests what a backup has, and that damage is found.</summary>
public sealed class BackupFormatTests
{
    private const string Text = "It's a \"vase\";\n-- of 30 cm \\ 🏺";

    [Fact]
    public async Task A_worker_loads_the_dump_of_a_backup_only_over_tables_that_it_may_replace()
    {
        await using var original = await Scenario.CreateAsync();
        await ExecuteAsync(original.MainDatabase, "CREATE TABLE notes AS SELECT @Text AS text");
        await using var first = new ScenarioPlatform(original);
        var backup = await first.BackUpAsync();

        await ExecuteAsync(original.MainDatabase, "DELETE FROM notes");
        var refusal = await Assert.ThrowsAsync<OperationException>(() => LoadAsync());
        Assert.Contains("add --replace", refusal.Message, StringComparison.Ordinal);
        await LoadAsync("--replace");
        Assert.Equal(Text, await ExecuteAsync(original.MainDatabase, "SELECT text FROM notes"));

        async Task LoadAsync(params string[] options)
        {
            await using var dump = new GZipStream(File.OpenRead(backup.GetPath("main.sql.gz")), CompressionMode.Decompress);
            await (dump | first.GetProgram(Service.MainWorker).WithArguments(["database", "load", .. options])).RunAsync(
                CancellationToken.None
            );
        }
    }

    [Fact]
    public async Task A_backup_has_the_table_of_waiting_imports_without_their_files()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var platform = new ScenarioPlatform(scenario);
        await ExecuteAsync(
            scenario.AdminDatabase,
            """
            INSERT INTO upload_parts (upload_id, start, file_size, content, actor, expires_at)
            VALUES (UUID(), 0, 1, 'x', 'importer', NOW() + INTERVAL 1 DAY)
            """
        );

        var backup = await platform.BackUpAsync();

        using var reader = new StreamReader(new GZipStream(File.OpenRead(backup.GetPath("admin.sql.gz")), CompressionMode.Decompress));
        var dump = await reader.ReadToEndAsync();
        Assert.Contains("CREATE TABLE `upload_parts`", dump, StringComparison.Ordinal);
        Assert.DoesNotContain("importer", dump, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Damage_is_found_and_is_not_passed_on_to_the_next_backup()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var platform = new ScenarioPlatform(scenario);
        platform.Files.Add("pictures/a.webp", "first");
        platform.Files.Add("pictures/b.webp", "second");
        var damaged = await platform.BackUpAsync();
        await File.WriteAllTextAsync(damaged.GetPath("pictures/a.webp"), "FIRST");
        await AssertRefusedAsync(damaged.Folder, "the checksum of pictures/a.webp differs");

        var next = await platform.BackUpAsync();

        Assert.Equal("first", await File.ReadAllTextAsync(next.GetPath("pictures/a.webp")));
        await AssertRefusedAsync(platform.BackupFolder, $"Name one, such as the latest: {next.Folder}");
        File.Delete(next.GetPath("admin.sql.gz"));
        await AssertRefusedAsync(next.Folder, "admin.sql.gz is missing");
    }

    [Fact]
    public async Task A_dump_that_was_cut_off_before_its_checksum_was_taken_is_found()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var platform = new ScenarioPlatform(scenario);
        var backup = await platform.BackUpAsync();
        var dump = await File.ReadAllBytesAsync(backup.GetPath("main.sql.gz"));
        var half = dump[..(dump.Length / 2)];
        await File.WriteAllBytesAsync(backup.GetPath("main.sql.gz"), half);
        await File.AppendAllTextAsync(backup.GetPath("SHA256SUMS"), $"{Convert.ToHexStringLower(SHA256.HashData(half))}  main.sql.gz\n");

        await AssertRefusedAsync(backup.Folder, "the end of main.sql.gz is missing");
    }

    [Fact]
    public async Task Data_that_cannot_be_saved_is_replaced_only_with_the_option_for_that()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var platform = new ScenarioPlatform(scenario);
        await ExecuteAsync(
            scenario.AdminDatabase,
            "INSERT INTO pictures (name, width, height, size, actor, uploaded_at) VALUES ('a', 1, 1, 7, '', NOW())"
        );
        // A file has the name of the folder for backups.
        platform.Files.Add("backups");
        var restoration = new Restoration(platform, new Operations.Backups.Backup("unread"), TextWriter.Null);
        var options = new RestoreOptions("unread", MayReplace: true, SkipsBackup: false);

        var error = await Assert.ThrowsAsync<OperationException>(() =>
            restoration.PrepareAsync(options, platform.BackUpAsync, CancellationToken.None)
        );

        Assert.Contains("add --no-backup", error.Message, StringComparison.Ordinal);
        await restoration.PrepareAsync(options with { SkipsBackup = true }, platform.BackUpAsync, CancellationToken.None);
    }

    [Fact]
    public async Task A_database_that_fails_leaves_no_backup()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var platform = new ScenarioPlatform(scenario);
        await ExecuteAsync(scenario.AdminDatabase, $"DROP DATABASE `{new MySqlConnectionStringBuilder(scenario.AdminDatabase).Database}`");

        var error = await Assert.ThrowsAsync<OperationException>(platform.BackUpAsync);

        Assert.Contains("'Admin.Worker database dump' has failed", error.Message, StringComparison.Ordinal);
        Assert.Empty(Directory.GetFileSystemEntries(platform.BackupFolder));
    }

    private static async Task AssertRefusedAsync(string folder, string expected)
    {
        var error = await Assert.ThrowsAsync<OperationException>(() => Operations.Backups.Backup.OpenAsync(folder, CancellationToken.None));
        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    private static async Task<string?> ExecuteAsync(string database, string sql)
    {
        await using var connection = new MySqlConnection(database);
        return await connection.ExecuteScalarAsync<string>(sql, new { Text });
    }
}
