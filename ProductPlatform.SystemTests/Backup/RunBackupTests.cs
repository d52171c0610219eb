using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests <c>./run backup</c>, <c>./run restore</c> and <c>./run repair</c>.</summary>
[Trait("Category", "Programs")]
public sealed class RunBackupTests : IAsyncLifetime, IDisposable
{
    private readonly Laptop _first = new();
    private readonly Laptop _second = new();

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        await TemporaryData.DeleteVolumesAsync(_first.Home);
        await TemporaryData.DeleteVolumesAsync(_second.Home);
    }

    public void Dispose()
    {
        _first.Dispose();
        _second.Dispose();
    }

    [Fact]
    public async Task A_catalogue_moves_to_another_machine_and_replaces_data_only_when_told_to()
    {
        await AssertRefusedAsync(_first, "has no data", "backup");
        ShownProduct product;
        string backup;
        await using (await _first.StartAsync())
        {
            product = await _first.AddProductAsync(likes: 2);
            backup = await _first.RunAsync("backup", "my backups");
            Assert.Equal(Path.Combine(_first.Home, "my backups"), Path.GetDirectoryName(backup));
            Array.ForEach(Directory.GetFiles(Path.Combine(_first.Data, "pictures")), File.Delete);
            await _first.RunAsync("repair", "my backups");
            await product.AssertFoundAsync(_first.Admin, _first.Shop, likes: 2);
            await AssertRefusedAsync(_first, "Stop it with Ctrl-C", "restore", backup, "--replace");
        }

        // A team's database, which the new data directory doesn't have yet.
        Directory.CreateDirectory(Path.Combine(backup, "databases"));
        File.Copy(Path.Combine(backup, "main.sql.gz"), Path.Combine(backup, "databases", "stockdb.sql.gz"));
        var checksum = File.ReadLines(Path.Combine(backup, "SHA256SUMS")).First().Split(' ')[0];
        await File.AppendAllTextAsync(Path.Combine(backup, "SHA256SUMS"), $"{checksum}  databases/stockdb.sql.gz\n");
        await _second.RunAsync("restore", backup);
        Assert.Equal(["stockdb"], await File.ReadAllLinesAsync(Path.Combine(_second.Data, "databases")));
        var photo = Path.Combine(_second.Data, "pictures", Path.GetFileName(product.Image));
        Assert.Equal(product.Photo, await File.ReadAllBytesAsync(photo));
        var moved = product with { Image = new Uri(_second.Shop, new Uri(product.Image).AbsolutePath).ToString() };
        await using (await _second.StartAsync())
        {
            await moved.AssertFoundAsync(_second.Admin, _second.Shop, likes: 2);
            await moved.LikeAsync(_second.Shop, visitors: 1);
            using var stranger = new Visitor(_second.Admin);
            Assert.Equal(401, await stranger.StatusAsync("/api/products?visible=false"));
        }

        var later = await _second.RunAsync("backup");
        await AssertRefusedAsync(_first, "add --replace", "restore", later);
        await _first.RunAsync("restore", later, "--replace");
        Assert.Single(Directory.GetDirectories(Path.Combine(_first.Data, "backups")));
        await using var restored = await _first.StartAsync();
        await product.AssertFoundAsync(_first.Admin, _first.Shop, likes: 3);
    }

    [Fact]
    public async Task The_platform_does_not_start_with_a_part_of_a_backup()
    {
        Directory.CreateDirectory(_first.Data);
        await File.WriteAllTextAsync(Path.Combine(_first.Data, "restore-unfinished"), "");

        await using var platform = _first.Start();

        Assert.Equal(1, await platform.WaitForExitAsync());
        platform.AssertShown("was interrupted. Repeat it before you start.");
    }

    private static async Task AssertRefusedAsync(Laptop laptop, string expected, params string[] command)
    {
        var result = await laptop.TryRunAsync(command);
        Assert.Contains(expected, result.StandardError, StringComparison.Ordinal);
        Assert.Equal(1, result.ExitCode);
    }
}
