using System.Diagnostics.Metrics;
using Admin.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.Operations;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Messaging;

public sealed class FullQueueTests : IAsyncLifetime
{
    private const string Subscriber = "subscriber";
    private const string FullSubscriber = "full";

    private readonly FakeLogCollector _log = new();
    private Scenario _scenario = null!;
    private IChannel _channel = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await _scenario.DeclareTopologyAsync();
        _channel = await _scenario.OpenChannelAsync();
        await SubscribeAsync(Subscriber, []);
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Theory]
    [InlineData(8000, 1000)]
    [InlineData(1500, 20)]
    public async Task All_events_pass_a_length_limit_and_other_consumers_get_them_once(int count, int limit)
    {
        await LimitMainQueueAsync(limit);
        await AddEventsAsync(count);
        await StartRelayAsync();
        await WaitForSubscriberAsync(count);

        await _scenario.StartMainWorkerAsync();

        await using var main = _scenario.OpenMain();
        await Eventually.GetAsync(() => main.Set<InboxMessage>().CountAsync(), applied => applied == count, TimeSpan.FromMinutes(2));
        Assert.Equal((uint)count, await _channel.CountAsync(Subscriber));
        Assert.InRange(_log.PlatformMessages(LogLevel.Warning).Count, 1, 10);
    }

    [Fact]
    public async Task A_full_queue_is_named_and_gets_its_events_after_the_limit_is_removed()
    {
        await LimitMainQueueAsync(1);
        await AddEventsAsync(2000);
        var health = (await StartRelayAsync()).Services.GetRequiredService<HealthCheckService>();
        await Eventually.GetAsync(
            async () => (await health.CheckHealthAsync()).Entries["outbox"].Description ?? "",
            text => text.EndsWith("full or unavailable: main", StringComparison.Ordinal)
        );

        // After a rollback, the previous relay publishes to the stored exchange.
        await using var db = _scenario.OpenAdmin();
        Assert.True(await db.Outbox.AllAsync(message => message.Exchange == Topology.ProductExchange));
        await _scenario.ControlBrokerAsync("clear_operator_policy", "limit");

        await WaitForEmptyOutboxAsync();
        await _scenario.WaitForMessageCountAsync(Topology.MainQueue, 2000);
    }

    [Fact]
    public async Task The_metrics_count_the_events_that_begin_to_wait_after_a_quiet_time()
    {
        await LimitMainQueueAsync(1);
        var services = (await StartRelayAsync()).Services;
        var monitor = services.GetServices<IHostedService>().OfType<OutboxMonitor<AdminDbContext>>().Single();
        var meters = services.GetRequiredService<IMeterFactory>();
        using var depth = new MetricCollector<long>(meters, "ProductPlatform.Messaging", "messaging.outbox.depth");
        await Eventually.IsTrueAsync(() => Task.FromResult(services.GetRequiredService<IdleOutbox>().WasJustFound), "the relay is idle");
        Assert.Equal(0, await ReadDepthAsync());

        await AddEventsAsync(2000);

        await Eventually.GetAsync(ReadDepthAsync, waiting => waiting > 1000);

        async Task<long> ReadDepthAsync()
        {
            await monitor.RunOnceAsync(CancellationToken.None);
            depth.RecordObservableInstruments();
            return depth.LastMeasurement!.Value;
        }
    }

    [Theory]
    [InlineData(@"^(?!admin\.repeats)")]
    [InlineData(@"^(product_created|dead-letters|main|main\..+|admin|admin\..+)$")]
    public async Task The_full_queue_of_another_program_causes_no_copies_for_a_third(string write)
    {
        await AddFullSubscriberAsync();
        await AddEventsAsync(3);

        await StartRelayAsync(await _scenario.AddBrokerAccountAsync(".*", write, @"^(product_|dead-letters|admin)"));

        await WaitForEmptyOutboxAsync();
        await WaitForSubscriberAsync(3);
        Assert.InRange(await _channel.CountAsync(Topology.MainQueue), 3u, 6u);
        Assert.Contains("A queue of the exchange product_created refuses events", _log.All(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_account_without_a_direct_route_keeps_its_events_and_names_the_permission()
    {
        const string Allowed = @"^(?!amq\.default|admin\.repeats)";
        await AddFullSubscriberAsync();
        await AddEventsAsync(3);

        await StartRelayAsync(await _scenario.AddBrokerAccountAsync(Allowed, Allowed, Allowed));

        await Eventually.GetAsync(() => Task.FromResult(_log.All()), log => log.Contains("write to amq.default", StringComparison.Ordinal));
        Assert.Equal(3, await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()));
        await _channel.QueueDeleteAsync(FullSubscriber);
        await WaitForEmptyOutboxAsync();
    }

    private Task<IHost> StartRelayAsync(params (string Key, string Value)[] settings) =>
        _scenario.StartAsync(
            "Admin.Api",
            builder =>
            {
                builder.AddAdminData();
                builder.AddAdminPublishing();
                builder.Logging.AddProvider(new FakeLoggerProvider(_log));
            },
            settings
        );

    private async Task LimitMainQueueAsync(int limit)
    {
        foreach (var arguments in BrokerPolicies.CreateCommands(new Uri(_scenario.Broker).AbsolutePath[1..]))
            await _scenario.Servers.RabbitMqCtlAsync(arguments);
        await _scenario.ControlBrokerAsync("set_operator_policy", "limit", "^main$", $$"""{"max-length":{{limit}}}""", "--apply-to=queues");
    }

    private Task AddFullSubscriberAsync() =>
        SubscribeAsync(FullSubscriber, new() { ["x-max-length"] = 0, ["x-overflow"] = "reject-publish" });

    private async Task SubscribeAsync(string queue, Dictionary<string, object?> arguments)
    {
        await _channel.QueueDeclareAsync(queue, durable: false, exclusive: true, autoDelete: false, arguments);
        await _channel.QueueBindAsync(queue, Topology.ProductExchange, "#");
    }

    private async Task AddEventsAsync(int count)
    {
        await using var db = _scenario.OpenAdmin();
        db.Outbox.AddRange(Enumerable.Range(1, count).Select(id => OutgoingEvents.ProductDeleted(id, 2, DateTime.UtcNow)));
        await db.SaveChangesAsync();
    }

    private Task<uint> WaitForSubscriberAsync(int count) =>
        Eventually.GetAsync(() => _channel.CountAsync(Subscriber), copies => copies == count);

    private Task<int> WaitForEmptyOutboxAsync() =>
        Eventually.GetAsync(() => Scenario.OutboxDepthAsync(_scenario.OpenAdmin()), depth => depth == 0);
}
