using System.IO.Compression;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Operations;
using ProductPlatform.Operations.Backups;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests that a restore replaces both databases or neither.</summary>
[Trait("Category", "Programs")]
public sealed class FailedRestoreTests : IAsyncLifetime, IAsyncDisposable
{
    private const string End = "-- Dump completed";

    private Scenario _scenario = null!;
    private ScenarioPlatform _platform = null!;
    private Operations.Backups.Backup _backup = null!;
    private List<string> _before = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _platform = new ScenarioPlatform(_scenario);
        _platform.Files.Add("pictures/saved.webp", "picture");
        _backup = await _platform.BackUpAsync();

        File.Move(Path.Combine(_platform.PictureFolder, "saved.webp"), Path.Combine(_platform.PictureFolder, "current.webp"));
        const string page = "INSERT INTO text_pages (id, version, slug, title, text) VALUES (1, 1, 'a', 'b', 'c')";
        await DatabaseImage.QueryAsync(_scenario.MainDatabase, page);
        await DatabaseImage.QueryAsync(_scenario.AdminDatabase, page);
        _before = await DescribeAsync();
    }

    Task IAsyncLifetime.DisposeAsync() => DisposeAsync().AsTask();

    public async ValueTask DisposeAsync()
    {
        await _platform.DisposeAsync();
        await _scenario.DisposeAsync();
    }

    [Theory]
    [InlineData($"CREATE NONSENSE;\n{End}", "'Admin.Worker database load' has failed")]
    [InlineData($"DROP TABLE __EFMigrationsHistory;\n{End}", "'Admin.Worker migrate' has failed")]
    [InlineData($"ALTER TABLE product DROP COLUMN title;\n{End}", "'Admin.Worker resync' has failed")]
    public async Task After_a_failure_in_the_second_database_the_shop_runs_with_its_previous_data(string end, string reason)
    {
        await ReplaceEndAsync(end);
        var isUndone = false;
        var restoration = new Restoration(_platform, _backup, TextWriter.Null)
        {
            RestartsAfterFailure = true,
            Undo = () => isUndone = true,
        };

        var error = await Assert.ThrowsAsync<OperationException>(() => restoration.RunAsync(CancellationToken.None));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        Assert.EndsWith("The shop runs again.", error.Message, StringComparison.Ordinal);
        Assert.Equal(Service.All.ToHashSet(), _platform.Running.ToHashSet());
        Assert.Equal(_before, await DescribeAsync());
        Assert.True(isUndone);
    }

    [Fact]
    public async Task An_interrupted_restore_keeps_the_previous_data_until_a_repetition_succeeds()
    {
        await InterruptAsync();
        var failing = new Restoration(_platform, _backup, TextWriter.Null) { AdaptAsync = _ => throw new IOException("No space") };
        await Assert.ThrowsAsync<OperationException>(() => failing.RunAsync(CancellationToken.None));
        Assert.Equal(_before, await DescribeAsync());

        await InterruptAsync();
        await new Restoration(_platform, _backup, TextWriter.Null).RunAsync(CancellationToken.None);

        await using var db = _scenario.OpenAdmin();
        Assert.Empty(await db.Set<StoredPage>().Where(page => page.Slug != null).ToListAsync());
        Assert.Empty(await DatabaseImage.QueryAsync(_scenario.AdminDatabase, "SHOW TABLES LIKE '%kept%'"));
        Assert.Empty(await DatabaseImage.QueryAsync(_scenario.MainDatabase, "SHOW TABLES LIKE '%kept%'"));
    }

    [Fact]
    public async Task An_interrupted_restore_can_be_ended_without_its_backup_and_one_without_a_database_leaves_no_marker()
    {
        await InterruptAsync();
        await Restoration.EndInterruptedAsync(_platform, CancellationToken.None);
        Assert.Equal(_before, await DescribeAsync());

        var name = new MySqlConnectionStringBuilder(_scenario.AdminDatabase).Database;
        await DatabaseImage.QueryAsync(_scenario.AdminDatabase, $"DROP DATABASE `{name}`");
        var restoration = new Restoration(_platform, _backup, TextWriter.Null);
        await Assert.ThrowsAsync<OperationException>(async () =>
        {
            await restoration.PrepareAsync(
                new(_backup.Folder, MayReplace: true, SkipsBackup: true),
                _platform.BackUpAsync,
                CancellationToken.None
            );
            await restoration.RunAsync(CancellationToken.None);
        });

        Assert.False(File.Exists(_platform.RestoreMarker));
    }

    private async Task InterruptAsync()
    {
        var restoration = new Restoration(_platform, _backup, TextWriter.Null) { AdaptAsync = _ => throw new OperationCanceledException() };
        await Assert.ThrowsAsync<OperationCanceledException>(() => restoration.RunAsync(CancellationToken.None));
        Assert.True(File.Exists(_platform.RestoreMarker));
        // A new process doesn't know which pictures the interrupted one has added.
        File.Delete(Path.Combine(_platform.PictureFolder, "saved.webp"));
    }

    private async Task ReplaceEndAsync(string end)
    {
        var file = _backup.GetPath("admin.sql.gz");
        string dump;
        using (var reader = new StreamReader(new GZipStream(File.OpenRead(file), CompressionMode.Decompress)))
            dump = await reader.ReadToEndAsync();
        await using var writer = new StreamWriter(new GZipStream(File.Create(file), CompressionLevel.Fastest));
        await writer.WriteAsync(dump.Replace(End, end, StringComparison.Ordinal));
    }

    private async Task<List<string>> DescribeAsync() =>
        [
            .. await DatabaseImage.ReadSchemaAsync(_scenario.MainDatabase),
            .. await DatabaseImage.ReadRowsAsync(_scenario.MainDatabase),
            .. await DatabaseImage.ReadSchemaAsync(_scenario.AdminDatabase),
            .. await DatabaseImage.ReadRowsAsync(_scenario.AdminDatabase),
            .. Directory.GetFiles(_platform.PictureFolder),
            .. Directory.GetFiles(_platform.Files.Folder),
        ];
}
