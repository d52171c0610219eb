using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;
using CliWrap;
using Dapper;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests that the restore of containers keeps the current data, whatever stops it. It has no file that outlives it.</summary>
[Trait("Category", "Programs")]
public sealed class ToolRestoreTests : IAsyncLifetime, IDisposable
{
    private readonly TemporaryData _files = new();

    /// <summary>Has what the killed processes leave.</summary>
    private readonly TemporaryData _temporary = new();
    private FullPlatform _platform = null!;
    private string _backup = null!;

    private Scenario Scenario => _platform.Scenario;

    public async Task InitializeAsync()
    {
        _platform = await FullPlatform.StartAsync();
        await _platform.CreateProductAsync("saved");
        await _platform.WaitUntilProductsMatchAsync();
        _backup = await ToolProcess.BackUpAsync(Scenario, _files.Folder);
        await _platform.CreateProductAsync("later");
        await _platform.WaitUntilProductsMatchAsync();
    }

    public async Task DisposeAsync() => await _platform.DisposeAsync();

    public void Dispose()
    {
        _files.Dispose();
        _temporary.Dispose();
    }

    [Fact]
    public async Task A_restore_changes_nothing_while_services_run_or_without_permission_or_with_a_damaged_backup()
    {
        await AssertRefusedAsync("add --replace", _backup, "--check");
        await AssertRefusedAsync("is in use", _backup, "--replace");
        await AssertRefusedAsync("Use one of these: maindb, admindb.", _backup, "mian");
        await File.AppendAllTextAsync(Path.Combine(_backup, "admin.sql.gz"), "x");
        await AssertRefusedAsync("the checksum of admin.sql.gz differs", _backup, "--replace");

        await AssertTitlesAsync("saved", "later");
        Assert.Equal([_backup], Directory.GetFileSystemEntries(_files.Folder));
    }

    [Fact]
    public async Task A_restore_that_is_killed_again_and_again_loses_nothing()
    {
        await _platform.StopAsync();
        await ToolProcess.DisconnectAsync(Scenario.MainDatabase, Scenario.AdminDatabase);

        await KillAsync(_ => IsUnfinishedAsync(Scenario.MainDatabase));
        var saved = Assert.Single(Directory.GetDirectories(_files.Folder).Except([_backup]));
        var migration = await OperatorProcess.RunAsync(Scenario, "Main.Worker", "migrate");
        Assert.Contains("Repeat the restore", migration.StandardError, StringComparison.Ordinal);
        await AssertRefusedAsync("An earlier restore of maindb was interrupted", _backup, "admin", "--replace");
        await KillAsync(_ => IsUnfinishedAsync(Scenario.AdminDatabase));
        await KillAsync(output => Task.FromResult(output.Contains("Sending the products", StringComparison.Ordinal)));

        // The databases still have their previous tables, to which a failure returns.
        await AssertRefusedAsync("The previous data is unchanged", await CreateRefusedBackupAsync(), "--replace");
        await AssertTitlesAsync("saved", "later");

        await KillAsync(async output =>
            output.Contains("Sending the products", StringComparison.Ordinal) && !await IsUnfinishedAsync(Scenario.MainDatabase)
        );
        await KillAsync(output => Task.FromResult(output.Contains("Starting the services", StringComparison.Ordinal)));
        await ToolProcess.RestoreAsync(Scenario, [], _backup, "--replace");
        await AssertTitlesAsync("saved");
        await ToolProcess.RestoreAsync(Scenario, [], saved, "--replace", "--no-backup");
        await AssertTitlesAsync("saved", "later");
    }

    /// <summary>Starts a restore, and kills it with its child processes when the condition holds. The condition gets its output.</summary>
    private async Task KillAsync(Func<string, Task<bool>> condition)
    {
        await ToolProcess.DisconnectAsync(Scenario.MainDatabase, Scenario.AdminDatabase);
        var output = "";
        using var kill = new CancellationTokenSource();
        Task restore = ToolProcess
            .Create(Scenario, [("TMPDIR", _temporary.Folder)], "restore", _backup, "--replace")
            .WithStandardOutputPipe(PipeTarget.ToDelegate(line => output += line))
            .ExecuteAsync(kill.Token);
        await Eventually.IsTrueAsync(
            async () => restore.IsCompleted || await condition(output),
            "the restore has reached the step",
            TimeSpan.FromMinutes(3)
        );
        await kill.CancelAsync();
        await restore.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private static async Task<bool> IsUnfinishedAsync(string database)
    {
        await using var server = ToolProcess.OpenServer(database);
        return await server.ExecuteScalarAsync<bool>(
            "SELECT COUNT(*) FROM information_schema.TABLES WHERE TABLE_SCHEMA = @Database AND TABLE_NAME = '__kept__$open'",
            new { new MySqlConnectionStringBuilder(database).Database }
        );
    }

    /// <summary>Returns an intact backup whose second dump the server refuses.</summary>
    private async Task<string> CreateRefusedBackupAsync()
    {
        var folder = Directory.CreateDirectory(Path.Combine(_files.Folder, "refused")).FullName;
        File.Copy(Path.Combine(_backup, "main.sql.gz"), Path.Combine(folder, "main.sql.gz"));
        await using (var dump = new GZipStream(File.Create(Path.Combine(folder, "admin.sql.gz")), CompressionLevel.Fastest))
            await dump.WriteAsync(Encoding.UTF8.GetBytes("CREATE NONSENSE;\n-- Dump completed\n"));
        List<string> checksums =
        [
            .. Directory
                .GetFiles(folder)
                .Select(file => $"{Convert.ToHexStringLower(SHA256.HashData(File.ReadAllBytes(file)))}  {Path.GetFileName(file)}"),
        ];
        await File.WriteAllLinesAsync(Path.Combine(folder, "SHA256SUMS"), checksums);
        return folder;
    }

    private async Task AssertRefusedAsync(string reason, params string[] arguments)
    {
        var result = await ToolProcess.RunAsync(Scenario, [], ["restore", .. arguments]);
        Assert.True(
            !result.IsSuccess && result.StandardError.Contains(reason, StringComparison.Ordinal),
            result.StandardOutput + result.StandardError
        );
    }

    private async Task AssertTitlesAsync(params string[] expected)
    {
        await using var admin = Scenario.OpenAdmin();
        await using var main = Scenario.OpenMain();
        Assert.Equal(expected, await admin.Products.OrderBy(product => product.Id).Select(product => product.Title).ToListAsync());
        Assert.Equal(
            expected,
            await main
                .Products.Where(product => product.DeletedAt == null)
                .OrderBy(product => product.Id)
                .Select(product => product.Title)
                .ToListAsync()
        );
    }
}
