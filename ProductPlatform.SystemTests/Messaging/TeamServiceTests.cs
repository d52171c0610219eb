using System.Diagnostics.Metrics;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Database.Schema;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests what a service that the platform doesn't know gets from its calls.</summary>
[Trait("Category", "BothServers")]
public sealed class TeamServiceTests
{
    [Fact]
    public async Task An_own_event_arrives_and_a_failed_one_is_counted_and_replayed_to_its_queue()
    {
        await using var scenario = await Scenario.CreateAsync();
        await TopologyExtensions.DeclareAsync(scenario.Broker);
        var settings = await TeamService.CreateSettingsAsync(scenario);
        var stock = await TeamService.StartAsync(
            scenario,
            builder =>
            {
                builder.AddPublishing<StockDb>(StockChanged.Exchange);
                builder.AddConsumer<StockDb, StockChanged, TeamService.Handler<StockChanged>>("stock.levels");
            },
            [.. settings, ("Messaging:MaxAttempts", "1")]
        );
        using var gauge = new MetricCollector<long>(
            stock.Host.Services.GetRequiredService<IMeterFactory>(),
            "ProductPlatform.Messaging",
            "messaging.dead_letters"
        );
        await PublishAsync(new StockChanged("Käse 🧀", 3));
        await stock.WaitForAsync<StockChanged>(_ => true);

        stock.Fails = true;
        await PublishAsync(new StockChanged("B", 0));
        await PublishAsync(new { sku = "C" });
        await Eventually.IsTrueAsync(
            () =>
            {
                gauge.RecordObservableInstruments();
                return Task.FromResult(gauge.LastMeasurement is { Value: 2 } last && Equals(last.Tags["queue"], "stock.dead"));
            },
            "the gauge has both dead letters"
        );
        stock.Fails = false;
        var store = DeadLetterStore.Create(settings[1].Value, new ConfigurationBuilder().Build());
        await store.ReplayAsync("stock", _ => true, Eventually.Timeout, CancellationToken.None);

        Assert.Equal([new("Käse 🧀", 3), new("B", 0)], stock.GetReceived<StockChanged>());
        var remaining = await store.ListAsync("stock", 0, 10, CancellationToken.None);
        Assert.Contains("'pieces'", Assert.Single(remaining.Letters).Reason, StringComparison.Ordinal);

        async Task PublishAsync(object body)
        {
            await using var scope = stock.Host.Services.CreateAsyncScope();
            var db = scope.ServiceProvider.GetRequiredService<StockDb>();
            db.Add(OutgoingEvents.Create(StockChanged.Exchange, StockChanged.Name, body, DateTime.UtcNow));
            await db.SaveChangesAsync();
        }
    }

    [Fact]
    public async Task A_consumer_names_a_missing_exchange_binds_when_it_exists_and_restores_a_removed_binding()
    {
        await using var scenario = await Scenario.CreateAsync();
        var stock = await TeamService.StartAsync(
            scenario,
            builder =>
            {
                builder.AddConsumer<StockDb, ProductEvent, TeamService.Handler<ProductEvent>>("stock");
                builder.Services.Configure<MessagingOptions>(options => options.RenewalInterval = TimeSpan.FromSeconds(1));
            },
            await TeamService.CreateSettingsAsync(scenario)
        );
        await stock.WaitForHealthAsync("messaging", HealthStatus.Degraded, "Start the service that publishes to it.");

        await TopologyExtensions.DeclareAsync(scenario.Broker);
        await stock.WaitForHealthAsync("messaging", HealthStatus.Healthy);
        await using var channel = await scenario.OpenChannelAsync();
        await channel.QueueUnbindAsync("stock", Topology.ProductExchange, "#", arguments: null);

        await Eventually.IsTrueAsync(
            async () =>
            {
                var properties = new RabbitMQ.Client.BasicProperties { Type = EventNames.ProductDeleted };
                await channel.BasicPublishAsync(Topology.ProductExchange, properties.Type, mandatory: false, properties, "7"u8.ToArray());
                return stock.GetReceived<ProductEvent>() is [{ ProductId: 7 }, ..];
            },
            "the queue gets events again"
        );
    }

    [Fact]
    public async Task A_build_whose_tables_have_no_migration_does_not_report_its_database_as_migrated()
    {
        await using var scenario = await Scenario.CreateAsync();
        var stock = await TeamService.StartAsync(
            scenario,
            _ => { },
            ("ConnectionStrings:stockdb", await scenario.Servers.CreateDatabaseAsync())
        );
        var migrator = ActivatorUtilities.CreateInstance<Migrator<StockDb>>(stock.Host.Services);

        var refusal = await Assert.ThrowsAsync<ConfigurationException>(() => migrator.MigrateAsync(CancellationToken.None));

        Assert.Contains("no migration for the latest change of StockDb", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Stock")]
    [InlineData("stock.dead")]
    [InlineData("stock.a.b")]
    [InlineData("used")]
    public void A_queue_whose_name_is_invalid_or_used_is_refused(string queue)
    {
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Configuration["ConnectionStrings:messaging"] = "amqp://localhost";
        builder.AddConsumer<StockDb, ProductEvent, TeamService.Handler<ProductEvent>>("used");

        var refusal = Assert.Throws<ArgumentException>(() =>
            builder.AddConsumer<StockDb, StockChanged, TeamService.Handler<StockChanged>>(queue)
        );

        Assert.Contains($"'{queue}'", refusal.Message, StringComparison.Ordinal);
    }
}
