using Admin.Data;
using Admin.Data.Likes;
using Admin.Data.Products;
using Admin.Worker;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests that locks are released within seconds if their owner disappears without closing its connection.</summary>
public sealed class SilentHolderTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task A_lock_is_released_when_its_holder_is_silent()
    {
        await using var vanished = _scenario.OpenAdmin();
        var held = new DatabaseLock(vanished, "test");
        await held.OpenAsync(TimeSpan.FromSeconds(2), CancellationToken.None);
        Assert.True(await held.AcquireAsync(TimeSpan.Zero, CancellationToken.None));
        await using var other = _scenario.OpenAdmin();
        var wanted = new DatabaseLock(other, "test");
        await wanted.OpenAsync(TimeSpan.FromMinutes(1), CancellationToken.None);

        Assert.True(await wanted.AcquireAsync(Eventually.Timeout, CancellationToken.None));

        // The server has ended the holder's session.
        var failure = await Assert.ThrowsAnyAsync<Exception>(() => vanished.Database.ExecuteSqlAsync($"DO 1"));
        Assert.True(DatabaseFailure.IsDatabaseError(failure), failure.ToString());
        await wanted.ReleaseAsync(CancellationToken.None);
    }

    [Fact]
    public async Task A_leader_that_vanishes_is_replaced()
    {
        // Open the connection like the relay, then send nothing.
        await using var vanished = _scenario.OpenAdmin();
        var leader = new OutboxTable(vanished, TimeProvider.System);
        await leader.OpenAsync(TimeSpan.FromSeconds(3), CancellationToken.None);
        Assert.True(await leader.TryLeadAsync(CancellationToken.None));

        await _scenario.StartAdminApiAsync();
        await AddEventAsync(DateTime.UtcNow);

        await Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0, "another relay publishes");
    }

    [Fact]
    public async Task The_transaction_of_a_product_change_is_rolled_back_if_its_client_is_silent()
    {
        await using var db = _scenario.OpenAdmin();
        var store = new ProductStore(db, TimeProvider.System);
        var product = await store.CreateAsync(new("t", "i"), 0, "test", CancellationToken.None);
        List<long> seconds = [];

        await store.DeleteAsync(product.Id, ReadTimeout, "test", CancellationToken.None);

        Assert.Equal(30, Assert.Single(seconds));

        // The condition runs while the product is locked.
        bool ReadTimeout(Product locked)
        {
            seconds.AddRange(db.Database.SqlQueryRaw<long>("SELECT @@SESSION.wait_timeout AS Value"));
            return true;
        }
    }

    [Fact]
    public async Task The_transaction_of_a_consumer_is_rolled_back_if_the_consumer_is_silent()
    {
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", "1", "a like");
        var limits = new IdleTimeouts();

        await StartAsync(limits);
        await _scenario.WaitForMessageCountAsync("admin", 0);

        Assert.Equal(30, Assert.Single(limits.Seconds));
    }

    [Fact]
    public async Task The_health_is_degraded_while_an_event_waits_for_a_long_time()
    {
        // Without a broker, the relay publishes nothing.
        var time = new FakeTimeProvider(DateTimeOffset.UtcNow);
        var api = await _scenario.StartAsync(
            "Admin.Api",
            builder =>
            {
                builder.AddAdminData();
                builder.AddAdminPublishing();
                builder.Services.AddSingleton<TimeProvider>(time);
            },
            ("ConnectionStrings:messaging", "amqp://127.0.0.1:1")
        );
        await AddEventAsync(time.Start.UtcDateTime.AddSeconds(-29));
        Assert.Equal(HealthStatus.Healthy, (await OutboxAsync(api)).Status);

        await AddEventAsync(time.Start.UtcDateTime.AddSeconds(-31));
        await using (var db = _scenario.OpenAdmin())
            await db.Outbox.OrderBy(message => message.Id).Take(1).ExecuteDeleteAsync();

        var health = await OutboxAsync(api);
        Assert.Equal(HealthStatus.Degraded, health.Status);
        Assert.Contains("to be published", health.Description, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_last_of_two_reconciles_on_different_servers_makes_corrections()
    {
        // The locks of two servers are independent. To simulate this, the first process releases its lock.
        await using var first = _scenario.OpenAdmin();
        var replaced = Corrector(first);
        Assert.True(await replaced.TryAcquireAsync(CancellationToken.None));
        await first.Database.ExecuteSqlRawAsync("DO RELEASE_ALL_LOCKS()");
        await using var second = _scenario.OpenAdmin();
        var last = Corrector(second);
        Assert.True(await last.TryAcquireAsync(CancellationToken.None));

        var error = await Assert.ThrowsAsync<InvalidOperationException>(() => replaced.CorrectAsync(1, 1, [], [], CancellationToken.None));

        Assert.Contains("Another reconcile", error.Message, StringComparison.Ordinal);
        await last.CorrectAsync(1, 1, [], [], CancellationToken.None);
        Assert.Equal(1, (await second.Set<ReconcileFence>().SingleAsync()).Corrections);
        await last.ReleaseAsync();
    }

    private Task<IHost> StartAsync(IdleTimeouts limits) => _scenario.StartAsync("Admin.Worker", builder =>
        {
            builder.AddAdminData();
            builder.Services.ConfigureDbContext<AdminDbContext>(options => options.AddInterceptors(limits));
            AdminWorker.AddWork(builder);
        });

    private static LikeCountCorrector Corrector(AdminDbContext db) => new(db, Options.Create(new MessagingOptions()), TimeProvider.System);

    private static async Task<HealthReportEntry> OutboxAsync(IHost api) =>
        (await api.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(check => check.Name == "outbox")).Entries["outbox"];

    private async Task AddEventAsync(DateTime at)
    {
        await using var db = _scenario.OpenAdmin();
        db.Outbox.Add(OutgoingEvents.ProductDeleted(1, 1, at));
        await db.SaveChangesAsync();
    }

    /// <summary>Reads the idle timeout of the connection in each transaction that saves changes.</summary>
    private sealed class IdleTimeouts : SaveChangesInterceptor
    {
        internal System.Collections.Concurrent.ConcurrentBag<long> Seconds { get; } = [];

        public override async ValueTask<InterceptionResult<int>> SavingChangesAsync(
            DbContextEventData eventData,
            InterceptionResult<int> result,
            CancellationToken cancellationToken = default
        )
        {
            Seconds.Add(
                (
                    await eventData
                        .Context!.Database.SqlQueryRaw<long>("SELECT @@SESSION.wait_timeout AS Value")
                        .ToListAsync(cancellationToken)
                ).Single()
            );
            return result;
        }
    }
}
