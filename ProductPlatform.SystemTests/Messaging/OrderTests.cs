using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Logging.Testing;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests events without a version, as of the Python services. Their order of arrival must be kept.</summary>
public sealed class OrderTests : IAsyncLifetime, IDisposable
{
    private readonly FakeLoggerProvider _log = new();
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task Events_without_a_version_keep_their_order_when_one_has_to_wait()
    {
        await _scenario.StartAsync("Main.Worker", builder =>
        {
            builder.Logging.AddProvider(_log).AddFilter("ProductPlatform.Messaging.Receiving", LogLevel.Debug);
            builder.AddMainData();
            builder.AddMainConsuming();
        });
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await SendAsync(channel, "created");
        await WaitForAppliedAsync(1);
        await using var db = _scenario.OpenMain();
        await using var transaction = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = 1 FOR UPDATE");
        await SendAsync(channel, "first");
        // By then, the delay between retries has grown, so the next messages arrive before the next retry.
        await Eventually.IsTrueAsync(
            () =>
                Task.FromResult(_log.Collector.GetSnapshot().Count(record => record.Message.Contains("is waiting for the database")) >= 4),
            "the first change has waited several times"
        );
        await transaction.RollbackAsync();
        await SendAsync(channel, "second");
        await SendAsync(channel, "third");
        await WaitForAppliedAsync(4);

        Assert.Equal("third", (await db.Products.AsNoTracking().SingleAsync()).Title);
    }

    [Fact]
    public async Task Events_without_a_version_keep_their_order_with_two_workers()
    {
        await using var channel = await _scenario.OpenChannelAsync();
        var first = await _scenario.StartMainWorkerAsync();
        await _scenario.StartMainWorkerAsync();
        await _scenario.WaitForQueueAsync("main");
        await SendAsync(channel, "created");
        await WaitForAppliedAsync(1);
        await using var db = _scenario.OpenMain();
        await using (var transaction = await db.Database.BeginTransactionAsync())
        {
            await db.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = 1 FOR UPDATE");
            for (var change = 1; change <= 10; change++)
                await SendAsync(channel, $"change {change}");
            await Eventually.IsTrueAsync(async () => await channel.CountAsync("main") == 0, "a consumer has all changes");
        }

        await WaitForAppliedAsync(11);
        Assert.Equal("change 10", (await db.Products.AsNoTracking().SingleAsync()).Title);

        // The other worker continues.
        await first.StopAsync();
        await SendAsync(channel, "last");
        await WaitForAppliedAsync(12);
    }

    [Fact]
    public async Task The_worker_waits_at_most_half_a_minute_for_another_consumer()
    {
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.BasicConsumeAsync("main", autoAck: false, new AsyncEventingBasicConsumer(channel));
        var connection = _scenario.Connection;
        var session = new BrokerSession(
            connection,
            BrokerLayout.Platform,
            () => false,
            _ => Task.FromResult(connection),
            CancellationToken.None,
            CancellationToken.None
        );
        var time = new FakeTimeProvider();

        var waiting = SingleConsumer.WaitAsync(
            session,
            BrokerConnector.Create(_scenario.Broker, new ConfigurationBuilder().Build()),
            "main",
            holdTime: TimeSpan.Zero,
            time,
            NullLogger.Instance
        );
        await Eventually.IsTrueAsync(
            () =>
            {
                time.Advance(TimeSpan.FromSeconds(1));
                return Task.FromResult(waiting.IsCompleted);
            },
            "the worker starts to consume"
        );

        await waiting;
        Assert.True(time.GetUtcNow() - time.Start > TimeSpan.FromSeconds(30));
    }

    private static ValueTask SendAsync(IChannel channel, string title) =>
        channel.SendAsync("main", "product_updated", $$"""{"id":1,"title":"{{title}}","image":"i","likes":0}""", title);

    private Task WaitForAppliedAsync(int messages) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenMain();
                return await db.Set<InboxMessage>().CountAsync() == messages;
            },
            $"{messages} messages are applied"
        );
}
