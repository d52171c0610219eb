using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Creates a backup under load and restores it to new servers with empty databases and an empty broker.</summary>
public sealed class PlatformBackupTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-backup-").FullName;
    private FullPlatform _platform = null!;

    public async Task InitializeAsync() => _platform = await FullPlatform.StartAsync();

    public async Task DisposeAsync()
    {
        await _platform.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_restored_platform_has_all_data_that_was_acknowledged_before_the_backup(bool eventsWait)
    {
        await AddUserAsync();
        Acknowledged promised;
        string backup;
        await using (var traffic = Traffic.Start(_platform))
        {
            await traffic.WaitForMoreAsync(100);
            if (eventsWait)
            {
                // Without the relays of the APIs, new events stay in the outboxes.
                await _platform.AdminApi.StopAsync();
                await _platform.MainApi.StopAsync();
                await traffic.WaitForMoreAsync(50);
            }

            promised = traffic.Acknowledged;
            backup = await ToolProcess.BackUpAsync(_platform.Scenario, _folder);
            await traffic.WaitForMoreAsync(20);
        }

        if (eventsWait)
            Assert.NotEqual(0, await Scenario.OutboxDepthAsync(_platform.Scenario.OpenMain()));
        await using var servers = await ServerPair.StartAsync();
        var empty = await ToolProcess.CreateEmptyScenarioAsync(servers);
        await ToolProcess.RestoreAsync(empty, [], backup);
        await using var restored = await FullPlatform.StartAsync(empty, _ => Task.CompletedTask);

        await promised.AssertNothingLostAsync(restored);
        await AssertSignsInAsync(restored.Scenario);
    }

    [Fact]
    public async Task Changes_between_the_dumps_of_the_two_databases_are_repaired()
    {
        var scenario = _platform.Scenario;
        var (kept, deleted) = (await _platform.CreateProductAsync("kept"), await _platform.CreateProductAsync("deleted"));
        await _platform.WaitUntilProductsMatchAsync();
        await _platform.LikeAsync(kept, user: 1);
        await AssertLikesAsync(_platform, kept, 1);

        var earlier = await ToolProcess.BackUpAsync(scenario, _folder);
        await _platform.LikeAsync(kept, user: 2);
        await AssertLikesAsync(_platform, kept, 2);
        var made = await _platform.CreateProductAsync("made");
        await _platform.ChangeAsync(store => store.DeleteAsync(deleted, null, "test", CancellationToken.None));
        var backup = await ToolProcess.BackUpAsync(scenario, _folder);
        // This backup gets the earlier dump of Main. The last line for a file counts.
        File.Copy(Path.Combine(earlier, "main.sql.gz"), Path.Combine(backup, "main.sql.gz"), overwrite: true);
        await File.AppendAllLinesAsync(Path.Combine(backup, "SHA256SUMS"), File.ReadLines(Path.Combine(earlier, "SHA256SUMS")).Take(1));

        var empty = await ToolProcess.CreateEmptyScenarioAsync(scenario.Servers);
        await ToolProcess.RestoreAsync(empty, [], backup);
        await using var restored = await FullPlatform.StartAsync(empty, _ => Task.CompletedTask);

        // The products have the state of Admin's dump, which was last, and the likes the state of Main's dump.
        await using var admin = empty.OpenAdmin();
        Assert.Equal(["kept", "made"], await admin.Products.OrderBy(product => product.Id).Select(product => product.Title).ToListAsync());
        await AssertLikesAsync(restored, kept, 1);
        await restored.LikeAsync(kept, user: 2);
        await restored.LikeAsync(made, user: 2);
        await AssertLikesAsync(restored, kept, 2);
        await AssertLikesAsync(restored, made, 1);
    }

    private async Task AddUserAsync()
    {
        await using var db = _platform.Scenario.OpenAdmin();
        db.Users.Add(
            new User
            {
                Name = "Grace",
                UserName = "grace",
                NormalizedUserName = "GRACE",
                Email = "grace@example.com",
                NormalizedEmail = "GRACE@EXAMPLE.COM",
                PasswordHash = TestPassword.Hash,
                SecurityStamp = Guid.NewGuid().ToString(),
                IsStaff = true,
            }
        );
        await db.SaveChangesAsync();
    }

    private static async Task AssertSignsInAsync(Scenario scenario)
    {
        await using var app = AdminApp.Start(scenario.AdminDatabase, scenario.Broker);
        using var visitor = app.NewVisitor();
        Assert.Equal("/admin", await visitor.SignInAsync("grace", TestPassword.Text));
    }

    private static Task AssertLikesAsync(FullPlatform platform, int product, ulong expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = platform.Scenario.OpenAdmin();
                return (await db.Products.SingleAsync(row => row.Id == product)).Likes == expected;
            },
            $"{expected} likes are counted"
        );
}
