using System.Diagnostics;
using Admin.Data;
using Admin.Data.Products;
using Main.Data;
using Main.Worker;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests unavailable servers.</summary>
[Collection(BreakingTests.Name)]
public sealed class FaultTests(BreakableServers breakable) : IAsyncLifetime
{
    private ServerPair _servers = null!;
    private Scenario _scenario = null!;

    public async Task InitializeAsync()
    {
        _servers = await breakable.TakeAsync();
        _scenario = await Scenario.CreateAsync(_servers);
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Without_the_broker_changes_succeed_and_are_published_later()
    {
        await _servers.RabbitMq.StopAsync();
        var api = await _scenario.StartAdminApiAsync();
        for (var i = 0; i < 20; i++)
            await CreateProductAsync(api);
        var health = await api.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Degraded, health.Status);

        await _servers.RabbitMq.StartAsync();
        await _scenario.StartMainWorkerAsync();
        await WaitForProductsAsync(20);
    }

    [Fact]
    public async Task Events_that_a_frozen_broker_did_not_confirm_are_published_again()
    {
        using var log = new FakeLoggerProvider();
        var api = await _scenario.StartAsync(
            "Admin.Api",
            builder =>
            {
                builder.AddAdminData();
                builder.AddAdminPublishing();
                builder.Logging.AddProvider(log);
            },
            ("Messaging:ConfirmTimeout", "00:00:01")
        );
        await _scenario.StartMainWorkerAsync();
        await CreateProductAsync(api);
        await WaitForConfirmsAsync();
        log.Collector.Clear();

        await _servers.RabbitMq.FreezeAsync();
        await CreateProductAsync(api);

        // The reason shows that the confirm timeout ended the session, and not the missing heartbeats.
        await WaitForWarningAsync(log, $"stays in the outbox: {new TimeoutException().Message}");
        Assert.Equal(HealthStatus.Degraded, (await CheckMessagingAsync(api)).Status);
        Assert.Equal(1, await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()));

        await _servers.RabbitMq.ResumeAsync();
        await WaitForConfirmsAsync();
        await WaitForProductsAsync(2);
    }

    [Fact]
    public async Task Services_stop_before_the_shutdown_timeout_while_the_broker_is_frozen()
    {
        var api = await _scenario.StartAdminApiAsync();
        var worker = await _scenario.StartMainWorkerAsync();
        await CreateProductAsync(api);
        await WaitForConfirmsAsync();
        await WaitForProductsAsync(1);
        var standby = await _scenario.StartMainWorkerAsync();
        await Eventually.IsTrueAsync(
            async () => (await CheckMessagingAsync(standby)).Status == HealthStatus.Healthy,
            "the second worker is connected"
        );

        await _servers.RabbitMq.FreezeAsync();
        IHost[] hosts = [api, worker, standby];
        await Task.WhenAll(hosts.Select(host => host.StopAsync()));

        // After the shutdown timeout, a host stops without waiting for its services.
        var services = hosts.SelectMany(host => host.Services.GetServices<IHostedService>()).OfType<BackgroundService>();
        Assert.Empty(services.Where(service => !service.ExecuteTask!.IsCompleted).Select(service => service.GetType().Name));
    }

    [Fact]
    public async Task A_broker_without_free_memory_blocks_only_the_relay()
    {
        var api = await _scenario.StartAdminApiAsync(("Messaging:ConfirmTimeout", "00:00:02"));
        await _scenario.StartMainWorkerAsync();
        await CreateProductAsync(api);
        await WaitForConfirmsAsync();
        await WaitForProductsAsync(1);

        await _servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0");
        try
        {
            await CreateProductAsync(api);
            await Eventually.IsTrueAsync(
                async () => await CheckMessagingAsync(api) is { Status: HealthStatus.Degraded, Description: "blocked by the broker" },
                "the health check reports the blocked connection"
            );
            Assert.Equal(1, await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()));

            // Wait longer than the confirm timeout. The relay must keep its connection and its lock, and the health check must still show
            // the reason.
            var blocked = Stopwatch.GetTimestamp();
            await using var db = _scenario.OpenAdmin();
            var standby = new OutboxTable(db, TimeProvider.System);
            await standby.OpenAsync(TimeSpan.FromMinutes(1), CancellationToken.None);
            await Eventually.IsTrueAsync(
                async () =>
                {
                    Assert.False(await standby.TryLeadAsync(CancellationToken.None));
                    var connections = await _servers.RabbitMqCtlAsync("list_connections", "vhost", "state");
                    Assert.Equal("blocked by the broker", (await CheckMessagingAsync(api)).Description);
                    return connections
                            .Split('\n')
                            .Count(line =>
                                line.StartsWith(new Uri(_scenario.Broker).AbsolutePath[1..], StringComparison.Ordinal)
                                && line.EndsWith("blocked", StringComparison.Ordinal)
                            ) == 1
                        && Stopwatch.GetElapsedTime(blocked) > TimeSpan.FromSeconds(5);
                },
                "one connection is blocked, for longer than a confirm may take",
                pause: TimeSpan.FromMilliseconds(500)
            );
        }
        finally
        {
            await _servers.RabbitMqCtlAsync("set_vm_memory_high_watermark", "0.6");
        }

        await WaitForProductsAsync(2);
    }

    [Fact]
    public async Task Without_the_database_the_consumer_pauses_and_counts_no_failed_attempts()
    {
        await _scenario.StartMainWorkerAsync(("Messaging:MaxAttempts", "1"));
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await Eventually.IsTrueAsync(async () => await channel.ConsumerCountAsync("main") == 1, "the database has elected the consumer");
        await _servers.MySql.KillAsync();
        for (var id = 1; id <= 50; id++)
            await channel.SendAsync("main", "product_created", $$"""{"id":{{id}},"title":"t","image":"i","likes":0}""", $"message {id}");

        // The consumer keeps its messages, and none becomes a dead letter.
        await Eventually.IsTrueAsync(async () => await channel.CountAsync("main") == 0, "the consumer holds the messages");
        await _servers.MySql.StartAsync();
        await WaitForProductsAsync(50);
        Assert.Equal(0u, await channel.CountAsync("main.dead"));
    }

    [Fact]
    public async Task A_stopping_consumer_that_waits_for_the_database_returns_its_messages_at_once()
    {
        using var log = new FakeLoggerProvider();
        var worker = await _scenario.StartAsync("Main.Worker", builder =>
        {
            builder.AddMainData();
            MainWorker.AddWork(builder);
            builder.Logging.AddProvider(log);
            // No deadline ends the consumer, so it must stop by itself.
            builder.Services.AddSingleton<TimeProvider>(new NoStopTimeout());
            builder.Services.Configure<HostOptions>(host => host.ShutdownTimeout = 2 * Eventually.Timeout);
        });
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await Eventually.IsTrueAsync(async () => await channel.ConsumerCountAsync("main") == 1, "the database has elected the consumer");
        await _servers.MySql.KillAsync();
        await channel.SendAsync("main", "product_created", """{"id":1,"title":"t","image":"i","likes":0}""", "message 1");
        await WaitForWarningAsync(log, "is unavailable");

        await worker.StopAsync().WaitAsync(Eventually.Timeout);
        await Eventually.IsTrueAsync(async () => await channel.CountAsync("main") == 1, "the message is back in the queue");
    }

    [Fact]
    public async Task Confirmed_events_survive_killing_the_broker()
    {
        var api = await _scenario.StartAdminApiAsync();
        for (var i = 0; i < 30; i++)
            await CreateProductAsync(api);
        await WaitForConfirmsAsync();

        await _servers.RabbitMq.KillAsync();
        await _servers.RabbitMq.StartAsync();
        await _scenario.StartMainWorkerAsync();
        await WaitForProductsAsync(30);
    }

    private static async Task<HealthReportEntry> CheckMessagingAsync(IHost host) =>
        (await host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync()).Entries["messaging"];

    private static Task WaitForWarningAsync(FakeLoggerProvider log, string part) =>
        Eventually.IsTrueAsync(
            () =>
                Task.FromResult(
                    log.Collector.PlatformMessages(LogLevel.Warning).Any(text => text.Contains(part, StringComparison.Ordinal))
                ),
            $"a warning contains '{part}'"
        );

    private Task WaitForConfirmsAsync() =>
        Eventually.IsTrueAsync(async () => await Scenario.OutboxDepthAsync(_scenario.OpenAdmin()) == 0, "the broker confirmed all");

    private Task WaitForProductsAsync(int count) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenMain();
                return await db.Products.CountAsync() == count;
            },
            $"{count} products are in Main"
        );

    private static async Task CreateProductAsync(IHost api)
    {
        await using var scope = api.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<ProductStore>().CreateAsync(new("t", "i"), 0, "test", CancellationToken.None);
    }

    /// <summary>A clock on which only timers below the stop timeout fire, and only if they are set when they are created.</summary>
    private sealed class NoStopTimeout : TimeProvider
    {
        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var fires = dueTime != Timeout.InfiniteTimeSpan && dueTime < MessagingOptions.StopTimeout;
            return base.CreateTimer(fires ? callback : _ => { }, state, dueTime, period);
        }
    }
}
