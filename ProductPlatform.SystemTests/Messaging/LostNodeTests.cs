using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Hosting;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests on one broker what a lost node of a cluster leaves behind: a host that doesn't answer, a lock and a consumer.</summary>
public sealed class LostNodeTests : IAsyncLifetime
{
    private static readonly IConfiguration NoSettings = new ConfigurationBuilder().Build();

    /// <summary>On RabbitMQ 4.3, a worker would wait a minute for the messages of the abandoned consumer.</summary>
    private static readonly (string, string) NoHoldTime = ("Messaging:ConsumerDisconnectedTimeout", "00:00:00");

    private Scenario _scenario = null!;
    private IChannel _channel = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await _scenario.DeclareTopologyAsync();
        _channel = await _scenario.OpenChannelAsync();
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task A_worker_consumes_although_the_exclusive_queue_of_its_predecessor_remains()
    {
        await AbandonAsync("main", "main.consumer");
        await _channel.SendAsync("main", "product_deleted", "1");

        await _scenario.StartMainWorkerAsync(NoHoldTime);

        await _scenario.WaitForMessageCountAsync("main", 1);
    }

    [Fact]
    public async Task A_version_that_knows_only_the_exclusive_queue_cannot_take_it_from_the_consumer()
    {
        await _scenario.StartMainWorkerAsync();
        await Eventually.GetAsync(() => _channel.ConsumerCountAsync("main"), count => count == 1);

        var refusal = await Assert.ThrowsAsync<OperationInterruptedException>(() => _channel.QueueDeclareAsync("main.consumer"));

        Assert.Equal(Constants.ResourceLocked, refusal.ShutdownReason!.ReplyCode);
    }

    [Fact]
    public async Task Dead_letters_can_be_read_although_a_lock_remains_and_two_hosts_are_down()
    {
        await AbandonAsync("admin.dead", "admin.dead.lock");
        await _channel.SendAsync("admin.dead", "product_liked", "1", "letter");
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var address = _scenario.Broker.Replace("@", $"@127.0.0.1:{LoopbackPort.Find()},{silent.LocalEndpoint},", StringComparison.Ordinal);

        var page = await DeadLetterStore.Create(address, NoSettings).ListAsync("admin", 0, 10, CancellationToken.None);

        Assert.Equal("letter", Assert.Single(page.Letters).Id);
    }

    [Fact]
    public async Task The_standby_and_the_publisher_are_degraded_until_a_process_consumes()
    {
        await using var db = _scenario.OpenMain();
        var other = new DatabaseLock(db, "consumer-main");
        await other.OpenAsync(TimeSpan.FromMinutes(5), CancellationToken.None);
        await other.AcquireAsync(TimeSpan.Zero, CancellationToken.None);
        await AbandonAsync("main", "main.consumer");
        await _channel.SendAsync("main", "product_deleted", "1");
        var atOnce = ("Messaging:NoConsumerLimit", "00:00:00");
        IHost[] hosts = [await _scenario.StartMainWorkerAsync(atOnce, NoHoldTime), await _scenario.StartAdminApiAsync(atOnce)];

        foreach (var host in hosts)
        {
            await WaitForHealthAsync(host, report =>
                report.Entries["queues"] is { Status: HealthStatus.Degraded, Description: "not consumed, or too slowly: main" }
            );
        }

        await other.ReleaseAsync(CancellationToken.None);
        foreach (var host in hosts)
            await WaitForHealthAsync(host, report => report.Status == HealthStatus.Healthy);
    }

    [Fact]
    public async Task A_worker_waits_as_long_as_the_broker_keeps_the_messages_of_a_lost_consumer()
    {
        await AbandonAsync("main", "main.consumer");
        var connector = BrokerConnector.Create(_scenario.Broker, NoSettings);
        await using var connection = await connector.ConnectAsync("successor", CancellationToken.None);
        var session = new BrokerSession(
            connection,
            BrokerLayout.Platform,
            () => false,
            _ => Task.FromResult(connection),
            CancellationToken.None,
            CancellationToken.None
        );
        var time = new FakeTimeProvider();
        var holdTime = TimeSpan.FromHours(1);

        var waiting = SingleConsumer.WaitAsync(session, connector, "main", holdTime, time, NullLogger.Instance);
        await Eventually.IsTrueAsync(
            () =>
            {
                time.Advance(TimeSpan.FromMinutes(1));
                return Task.FromResult(waiting.IsCompleted);
            },
            "the worker starts to consume"
        );

        await waiting;
        Assert.True(time.GetUtcNow() - time.Start >= holdTime);
    }

    [Theory]
    [InlineData("3.10.8", 0)]
    [InlineData("4.2.5", 0)]
    [InlineData("4.3.0", 61)]
    [InlineData("5.0.0", 61)]
    public void By_default_a_worker_waits_longer_than_the_default_timeout_of_brokers_that_have_one(string broker, int seconds) =>
        Assert.Equal(TimeSpan.FromSeconds(seconds), SingleConsumer.GetHoldTime(new MessagingOptions(), Version.Parse(broker)));

    [Fact]
    public async Task Listing_and_counting_wait_until_the_queue_has_a_leader_again()
    {
        await _channel.SendAsync("admin.dead", "product_liked", "1", "letter");
        var connector = BrokerConnector.Create(_scenario.Broker, NoSettings);
        var (listingTime, countingTime) = (new ObservedTime(), new ObservedTime());
        await ControlQueueAsync("admin.dead", "stop_server");

        var opening = DeadLetterSession.OpenAsync(connector, "admin", listingTime, CancellationToken.None);
        var counting = new QueueDepth(connector, countingTime).CountWaitingAsync("admin.dead", CancellationToken.None);
        await Task.WhenAny(opening, listingTime.HasWaited);
        await Task.WhenAny(counting, countingTime.HasWaited);
        await ControlQueueAsync("admin.dead", "restart_server");

        await using (var session = await opening.WaitAsync(Eventually.Timeout))
        {
            Assert.Equal(1, session.Total);
            // The session has kept its lock, although the broker has closed the connection that counted.
            await using var other = await _scenario.OpenChannelAsync();
            var refusal = await Assert.ThrowsAsync<OperationInterruptedException>(() => other.QueueDeclarePassiveAsync("admin.dead.lock"));
            Assert.Equal(Constants.ResourceLocked, refusal.ShutdownReason!.ReplyCode);
        }

        Assert.Equal(1, await counting.WaitAsync(Eventually.Timeout));
    }

    /// <summary>Stops or restarts the process of a quorum queue. Without it, the queue has no leader, as during an election.</summary>
    private Task<string> ControlQueueAsync(string queue, string function)
    {
        var virtualHost = new Uri(_scenario.Broker).AbsolutePath[1..];
        return _scenario.Servers.RabbitMqCtlAsync(
            "eval",
            $$"""
            {ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"{{virtualHost}}">>, queue, <<"{{queue}}">>)),
            ok = ra:{{function}}(quorum_queues, amqqueue:get_pid(Q)).
            """
        );
    }

    private static Task<HealthReport> WaitForHealthAsync(IHost host, Predicate<HealthReport> expected) =>
        Eventually.GetAsync(() => host.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(), expected);

    /// <summary>Leaves what RabbitMQ 4.2 shows of a killed node: an exclusive queue that rejects messages, and a consumer that takes none.</summary>
    private async Task AbandonAsync(string queue, string lockName)
    {
        Dictionary<string, object?> rejecting = new() { ["x-max-length"] = 0, ["x-overflow"] = "reject-publish" };
        await _channel.QueueDeclareAsync(lockName, durable: false, exclusive: true, autoDelete: false, rejecting);
        await _channel.BasicQosAsync(0, prefetchCount: 1, global: false);
        await _channel.BasicConsumeAsync(queue, autoAck: false, new AsyncEventingBasicConsumer(_channel));
        await _channel.SendAsync(queue, "occupies the consumer", "");
    }

    /// <summary>
    /// Reports when the code waits. The clock stands still, so that no time limit ends the attempts on a busy machine.
    /// </summary>
    private sealed class ObservedTime : TimeProvider
    {
        private readonly TaskCompletionSource _waited = new(TaskCreationOptions.RunContinuationsAsynchronously);

        internal Task HasWaited => _waited.Task;

        public override long GetTimestamp() => 0;

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            _waited.TrySetResult();
            return base.CreateTimer(callback, state, dueTime, period);
        }
    }
}
