using Admin.Data;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using MySqlConnector;
using ProductPlatform.Database;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Messaging;

[Trait("Category", "BothServers")]
public sealed class RelayTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task A_committed_event_is_published_and_deleted()
    {
        var api = await _scenario.StartAdminApiAsync();
        await CreateProductAsync(api, "kettle");
        await _scenario.DeclareTopologyAsync();

        var message = Assert.Single(await _scenario.TakeAsync("main", 1));
        Assert.Equal("product_created", message.RoutingKey);
        await Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0, "the outbox is empty");
    }

    [Fact]
    public async Task An_event_of_a_rolled_back_change_is_not_published()
    {
        var api = await _scenario.StartAdminApiAsync();
        await using (var db = _scenario.OpenAdmin())
        {
            await using var transaction = await db.Database.BeginTransactionAsync();
            db.Outbox.Add(OutgoingEvents.ProductDeleted(77, 1, DateTime.UtcNow));
            await db.SaveChangesAsync();
            await transaction.RollbackAsync();
        }

        await CreateProductAsync(api, "after");
        await _scenario.DeclareTopologyAsync();

        await using var channel = await _scenario.OpenChannelAsync();
        var message = Assert.Single(await _scenario.TakeAsync("main", 1));
        Assert.Equal("product_created", message.RoutingKey);
        Assert.Equal(0u, await channel.CountAsync("main"));
    }

    [Fact]
    public async Task A_commit_starts_the_relay_before_the_next_poll()
    {
        var api = await _scenario.StartAdminApiAsync(("Messaging:PollInterval", "00:01:00"));
        // The setting allows only a minute, which the wait below could outlast.
        api.Services.GetRequiredService<IOptions<MessagingOptions>>().Value.PollInterval = TimeSpan.FromHours(1);
        await _scenario.DeclareTopologyAsync();
        await CreateProductAsync(api, "first");
        await using var channel = await _scenario.OpenChannelAsync();
        await _scenario.TakeAsync("main", 1);

        // The relay now waits for the next poll in an hour or for a commit.
        await CreateProductAsync(api, "second");
        await Eventually.IsTrueAsync(async () => await channel.CountAsync("main") == 1, "the second event is there");
    }

    [Fact]
    public async Task The_relay_finds_events_of_other_processes_when_polling()
    {
        await _scenario.StartAdminApiAsync();
        await _scenario.DeclareTopologyAsync();
        await using (var db = _scenario.OpenAdmin())
        {
            db.Outbox.Add(OutgoingEvents.ProductDeleted(5, 3, DateTime.UtcNow));
            await db.SaveChangesAsync();
        }

        Assert.Equal("product_deleted", Assert.Single(await _scenario.TakeAsync("main", 1)).RoutingKey);
    }

    [Fact]
    public async Task An_event_that_is_committed_after_one_with_a_higher_id_is_published()
    {
        await _scenario.StartAdminApiAsync();
        await _scenario.DeclareTopologyAsync();
        await using var slow = _scenario.OpenAdmin();
        await using var transaction = await slow.Database.BeginTransactionAsync();
        slow.Outbox.Add(OutgoingEvents.ProductDeleted(1, 2, DateTime.UtcNow));
        await slow.SaveChangesAsync();

        await AddRowsAsync(1);
        await _scenario.TakeAsync("main", 1);
        await Eventually.IsTrueAsync(
            async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0,
            "the relay is past the higher id"
        );
        await transaction.CommitAsync();
        await _scenario.TakeAsync("main", 1);
    }

    [Fact]
    public async Task One_poll_tells_the_leader_of_events_and_of_a_waiting_relay()
    {
        await using var firstDb = _scenario.OpenAdmin();
        await using var secondDb = _scenario.OpenAdmin();
        var first = new OutboxTable(firstDb, TimeProvider.System);
        var second = new OutboxTable(secondDb, TimeProvider.System);
        await Task.WhenAll(first.OpenAsync(TimeSpan.FromMinutes(5), default), second.OpenAsync(TimeSpan.FromMinutes(5), default));
        Assert.True(await first.TryLeadAsync(default));
        Assert.Equal((IsIdle: true, HasStandby: false), await first.PollAsync(default));

        Assert.False(await second.TryLeadAsync(default));
        Assert.Equal((IsIdle: true, HasStandby: true), await first.PollAsync(default));

        await first.ResignAsync();
        Assert.True(await second.TryLeadAsync(default));
        Assert.Equal((IsIdle: false, HasStandby: false), await first.PollAsync(default));

        await AddRowsAsync(1);
        Assert.Equal((IsIdle: false, HasStandby: false), await second.PollAsync(default));
        await second.ResignAsync();
    }

    [Fact]
    public async Task A_disconnected_relay_does_not_keep_its_lock_in_a_pooled_connection()
    {
        var api = await _scenario.StartAdminApiAsync();
        await _scenario.DeclareTopologyAsync();
        await CreateProductAsync(api, "kettle");
        await _scenario.TakeAsync("main", 1);

        // Don't use the pool, because taking a connection from it resets the connection and releases its locks.
        await using var db = new AdminDbContext(
            new DbContextOptionsBuilder<AdminDbContext>()
                .UseMySql($"{_scenario.AdminDatabase};Pooling=False", DatabaseExtensions.Dialect)
                .Options
        );
        await db.Database.OpenConnectionAsync();
        var next = new OutboxTable(db, TimeProvider.System);
        Assert.False(await next.TryLeadAsync(CancellationToken.None));

        await api.StopAsync();
        Assert.True(await next.TryLeadAsync(CancellationToken.None));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_relay_that_lost_its_connection_is_not_the_leader_on_the_next_one(bool usedSince)
    {
        await using var db = _scenario.OpenAdmin();
        var outbox = new OutboxTable(db, TimeProvider.System);
        await outbox.OpenAsync(TimeSpan.FromMinutes(5), CancellationToken.None);
        Assert.True(await outbox.TryLeadAsync(CancellationToken.None));
        await using (var other = _scenario.OpenAdmin())
            await other.Database.ExecuteSqlAsync($"KILL {((MySqlConnection)db.Database.GetDbConnection()).ServerThread}");

        await outbox.PingAsync();
        if (usedSince)
            await outbox.DeleteAsync([1]);

        await Assert.ThrowsAsync<LockConnectionLostException>(() => outbox.TryLeadAsync(CancellationToken.None));
    }

    [Fact]
    public async Task An_unroutable_event_stays_until_its_queue_exists_and_the_health_is_degraded()
    {
        var api = await _scenario.StartAsync("Admin.Api", builder =>
        {
            builder.AddAdminData();
            builder.AddAdminPublishing();
            // The regular renewal would also restore the queue.
            builder.Services.Configure<MessagingOptions>(options => options.RenewalInterval = TimeSpan.FromHours(1));
        });
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.QueueDeleteAsync("main");

        await CreateProductAsync(api, "lost?");
        await Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenAdmin();
                return await db.Outbox.AnyAsync(message =>
                    message.Attempts > 0 && message.LastError != null && message.NextAttemptAt != null
                );
            },
            "the returned event is kept with a reason"
        );
        var health = await api.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Degraded, health.Entries["outbox"].Status);

        Assert.Single(await _scenario.TakeAsync("main", 1));
        await Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0, "the outbox is empty");
    }

    [Fact]
    public async Task A_context_that_the_relay_used_closes_its_connection_after_a_query()
    {
        var api = await _scenario.StartAdminApiAsync();
        await _scenario.DeclareTopologyAsync();
        await AddRowsAsync(1);
        await Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0, "the relay has a connection");
        await api.StopAsync();

        // Use more connections than the process ever had, so that the relay's connection is among them.
        List<AsyncServiceScope> scopes = [.. Enumerable.Range(0, 20).Select(_ => api.Services.CreateAsyncScope())];
        foreach (var scope in scopes)
        {
            var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
            await db.Products.AnyAsync();
            Assert.Equal(System.Data.ConnectionState.Closed, db.Database.GetDbConnection().State);
        }

        foreach (var scope in scopes)
            await scope.DisposeAsync();
    }

    private async Task AddRowsAsync(int count)
    {
        await using var db = _scenario.OpenAdmin();
        db.Outbox.AddRange(Enumerable.Range(1, count).Select(id => OutgoingEvents.ProductDeleted(id, 2, DateTime.UtcNow)));
        await db.SaveChangesAsync();
    }

    private static async Task CreateProductAsync(IHost api, string title)
    {
        await using var scope = api.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(new(title, "i"), 0, "test", CancellationToken.None);
    }
}
