using System.Diagnostics.Metrics;
using Admin.Data;
using Admin.Data.Consistency;
using Admin.Data.Products;
using Admin.Data.Shop;
using Admin.Worker.Consistency;
using Admin.Worker.Resync;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Messages;

/// <summary>
/// Runs both workers without the relays, so that a test decides which events arrive, and when. It also starts each round of the comparison.
/// </summary>
internal sealed class LossScenario(FullPlatform platform) : IAsyncDisposable
{
    internal FullPlatform Platform => platform;

    internal Scenario Scenario => platform.Scenario;

    /// <summary>The host that compares, as Admin.Worker does.</summary>
    internal IHost Comparer { get; private set; } = null!;

    /// <summary>Runs the first round, which is a complete pass. The following ones compare only the changes.</summary>
    internal static async Task<LossScenario> StartAsync()
    {
        var loss = new LossScenario(await FullPlatform.StartAsync());
        await loss.Scenario.WaitForQueueAsync(Topology.DeadQueue(Topology.AdminQueue));
        await loss.Platform.AdminApi.StopAsync();
        await loss.Platform.MainApi.StopAsync();
        await loss.StartComparerAsync();
        await loss.CompareAsync();
        return loss;
    }

    internal static Task<int> RunRoundAsync(IHost comparer) =>
        comparer.Services.GetServices<IHostedService>().OfType<ConsistencyJob>().Single().RunOnceAsync(default);

    internal async Task<IHost> StartComparerAsync(params (string Key, string Value)[] settings) =>
        Comparer = await Scenario.StartAsync(
            "Admin.Worker",
            builder =>
            {
                builder.AddAdminData();
                builder.AddConsistency();
                builder.Logging.AddFakeLogging();
                builder.Services.Configure<ConsistencyOptions>(options =>
                {
                    options.ApplyTime = TimeSpan.Zero;
                    options.TransitWait = TimeSpan.Zero;
                    options.CountsInMemory = 2;
                });
            },
            [
                .. settings.UnionBy(
                    [(Key: "Consistency:Interval", Value: "01:00:00"), (Key: "services:main-worker:http:0", Value: $"{platform.MainUrl}")],
                    setting => setting.Key
                ),
            ]
        );

    /// <summary>Runs a round, and returns the number of repaired events.</summary>
    internal async Task<int> CompareAsync()
    {
        await platform.AdminSqlAsync($"UPDATE consistency SET due_at = UTC_TIMESTAMP() - INTERVAL 1 SECOND");
        return await RunRoundAsync(Comparer);
    }

    internal async Task<int> CompareAllAsync()
    {
        await using var db = Scenario.OpenAdmin();
        await new ConsistencyStore(db, TimeProvider.System).RequestCompletePassAsync(default);
        return await CompareAsync();
    }

    internal async Task ResyncAsync()
    {
        var host = await Scenario.StartAsync("Admin.Worker", builder =>
        {
            builder.AddAdminData();
            builder.AddResync(platform.MainUrl);
        });
        await using var scope = host.Services.CreateAsyncScope();
        await ResyncCommand.RunAsync(scope.ServiceProvider, default);
    }

    /// <summary>Returns the description of the health check; null while it is healthy.</summary>
    internal async Task<string?> ReadProblemAsync()
    {
        var report = await Comparer
            .Services.GetRequiredService<HealthCheckService>()
            .CheckHealthAsync(check => check.Name == "consistency");
        return report.Entries.Single().Value is { Status: not HealthStatus.Healthy } entry ? entry.Description : null;
    }

    internal MetricCollector<T> Collect<T>(string instrument)
        where T : struct => new(Comparer.Services.GetRequiredService<IMeterFactory>(), "ProductPlatform.Consistency", instrument);

    /// <summary>Empties both outboxes, as the relays do after the broker's confirm.</summary>
    internal async Task<List<OutboxMessage>> LoseAsync()
    {
        await using var admin = Scenario.OpenAdmin();
        await using var main = Scenario.OpenMain();
        List<OutboxMessage> events = [.. await admin.Outbox.ToListAsync(), .. await main.Outbox.ToListAsync()];
        await admin.Outbox.ExecuteDeleteAsync();
        await main.Outbox.ExecuteDeleteAsync();
        return events;
    }

    internal async Task PublishAsync(IEnumerable<OutboxMessage> events, string producer = "Main.Api")
    {
        await using var channel = await Scenario.OpenChannelAsync();
        foreach (var message in events)
        {
            var queue = Topology.ReplayTarget(IsForAdmin(message) ? Topology.AdminQueue : Topology.MainQueue, message.Type);
            var properties = OutboxPublisher.CreateProperties(message, IsForAdmin(message) ? producer : "Admin.Api", activity: null, new());
            await channel.SendAsync(queue, properties, message.Body);
        }
    }

    /// <summary>Publishes events, by default those in the outboxes, and waits until the workers have processed them.</summary>
    internal async Task DeliverAsync(List<OutboxMessage>? events = null, string producer = "Main.Api")
    {
        events ??= await LoseAsync();

        // A duplicate leaves no trace, so an event without an effect follows it in each of Admin's queues.
        if (events.Exists(IsForAdmin))
        {
            var now = TimeProvider.System.GetUtcNow().UtcDateTime;
            events =
            [
                .. events,
                OutgoingEvents.ProductLiked(int.MaxValue, null, now),
                OutgoingEvents.ProductUnliked(int.MaxValue, Guid.NewGuid(), now),
            ];
        }

        await PublishAsync(events, producer);
        foreach (var message in events)
        {
            await using DbContext db = IsForAdmin(message) ? Scenario.OpenAdmin() : Scenario.OpenMain();
            var inbox = db.Set<Messaging.Receiving.InboxMessage>();
            await Eventually.IsTrueAsync(() => inbox.AnyAsync(row => row.MessageId == message.MessageId), $"{message.Type} is applied");
        }
    }

    /// <summary>Adds a product that reaches the shop.</summary>
    internal async Task<int> AddProductAsync(string title)
    {
        var id = await platform.CreateProductAsync(title);
        await DeliverAsync();
        return id;
    }

    internal Task EditAsync(int id, string title, bool? isHidden = null) =>
        platform.ChangeAsync(store =>
            store.UpdateAsync(
                id,
                new ProductUpdate(content => content with { Title = title }, "test") { IsHidden = isHidden },
                null,
                default
            )
        );

    internal Task DeleteAsync(int id) => platform.ChangeAsync(store => store.DeleteAsync(id, null, "test", default));

    internal async Task RestoreAsync(int id)
    {
        await using var db = Scenario.OpenAdmin();
        await new ProductBatches(db, TimeProvider.System).RestoreAsync([id], "test", default);
    }

    internal async Task SaveSettingsAsync(ShopIdentity identity)
    {
        await using var db = Scenario.OpenAdmin();
        await new ShopStore(db, TimeProvider.System).TrySaveAsync(
            identity,
            (await StoredShop.ReadAsync(db, default)).Version,
            _ => { },
            default
        );
    }

    internal async Task AddPageAsync(TextPage page)
    {
        await using var db = Scenario.OpenAdmin();
        await new PageStore(db, TimeProvider.System).SaveAsync(id: null, seenVersion: 0, page, _ => { }, default);
    }

    /// <returns>The visitor; null if the product isn't in the shop.</returns>
    internal async Task<Guid?> LikeAsync(int product)
    {
        var visitor = Guid.NewGuid();
        var result = await platform.MainApi.Services.GetRequiredService<LikeStore>().LikeAsync(product, visitor, default);
        return result.Outcome == LikeOutcome.Liked ? visitor : null;
    }

    internal Task UnlikeAsync(int product, Guid? visitor) =>
        platform.MainApi.Services.GetRequiredService<LikeStore>().UnlikeAsync(product, visitor!.Value, default);

    /// <summary>Returns Admin's count.</summary>
    internal async Task<int> CountLikesAsync(int product)
    {
        await using var db = Scenario.OpenAdmin();
        return (int)(await db.Products.SingleAsync(row => row.Id == product)).Likes;
    }

    /// <summary>Returns the titles in the shop, in the order of the IDs.</summary>
    internal async Task<List<string>> ReadShopAsync()
    {
        await using var db = Scenario.OpenMain();
        return await db.Products.Where(row => row.DeletedAt == null).OrderBy(row => row.Id).Select(row => row.Title).ToListAsync();
    }

    public ValueTask DisposeAsync() => platform.DisposeAsync();

    private static bool IsForAdmin(OutboxMessage message) => message.Type is EventNames.ProductLiked or EventNames.ProductUnliked;
}
