using System.Text;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Messaging;

[Trait("Category", "BothServers")]
public sealed class ConsumerTests : IAsyncLifetime
{
    private Scenario _scenario = null!;
    private int _product;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await using var db = _scenario.OpenAdmin();
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();
        _product = product.Id;
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task A_duplicate_message_is_counted_once()
    {
        // With a single attempt, a duplicate that counts as a failure would become a dead letter.
        var worker = await StartCountingAsync(("Messaging:MaxAttempts", "1"));
        await using var channel = await _scenario.OpenChannelAsync();
        var id = Guid.CreateVersion7().ToString();
        await channel.SendAsync("admin", "product_liked", $"{_product}", id);
        await WaitForLikesAsync(1);

        await channel.SendAsync("admin", "product_liked", $"{_product}", id);
        await channel.SendAsync("admin", "product_liked", $"{_product}", "another");
        await WaitForLikesAsync(2);
        await _scenario.WaitForMessageCountAsync("admin", 0);
        await AssertNoDeadLettersAsync(worker, channel);
    }

    [Fact]
    public async Task Two_copies_in_one_batch_are_counted_once()
    {
        var worker = await _scenario.StartAdminWorkerAsync();
        await _scenario.DeclareTopologyAsync();
        await worker.StopAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        for (var copy = 0; copy < 50; copy++)
            await channel.SendAsync("admin", "product_liked", $"{_product}", "an id that is no uuid");
        await channel.SendAsync("admin", "product_liked", $"{_product}", "the last");

        var next = await StartCountingAsync(("Messaging:MaxAttempts", "1"));
        await WaitForLikesAsync(2);
        await AssertNoDeadLettersAsync(next, channel);
    }

    [Fact]
    public async Task Messages_without_an_id_are_all_counted()
    {
        await StartCountingAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        for (var like = 0; like < 3; like++)
        {
            await channel.SendAsync(
                "admin",
                new BasicProperties { ContentType = "product_liked" },
                Encoding.UTF8.GetBytes($"\"{_product}\"")
            );
        }

        await WaitForLikesAsync(3);
    }

    [Fact]
    public async Task A_malformed_message_is_kept_unchanged_with_a_reason_and_others_are_applied()
    {
        await StartCountingAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "a");
        // The client adds the current trace context to these headers.
        Dictionary<string, object?> headers = new()
        {
            ["x-mine"] = "kept",
            ["traceparent"] = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01",
        };
        await channel.SendAsync("admin", "product_liked", "not json", "b", headers);
        await channel.SendAsync("admin", "product_liked", $"{_product}", "c");
        await WaitForLikesAsync(2);

        var dead = Assert.Single(await _scenario.TakeAsync("admin.dead", 1));
        Assert.Equal("not json", Encoding.UTF8.GetString(dead.Body.Span));
        Assert.Equal("b", dead.BasicProperties.MessageId);
        Assert.Equal("kept", Header(dead, "x-mine"));
        Assert.Equal(
            headers["traceparent"] is byte[] sent ? Encoding.UTF8.GetString(sent) : headers["traceparent"],
            Header(dead, "traceparent")
        );
        Assert.Contains("not JSON", Header(dead, "x-reason"), StringComparison.Ordinal);
        Assert.Equal("admin", Header(dead, "x-original-routing-key"));
    }

    [Fact]
    public async Task A_removal_that_names_itself_as_its_like_is_dead_lettered()
    {
        await StartCountingAsync(("Messaging:MaxAttempts", "1"));
        await using var channel = await _scenario.OpenChannelAsync();
        var id = Guid.CreateVersion7().ToString();

        await channel.SendAsync(Topology.UnlikeQueue, EventNames.ProductUnliked, $$"""{"id":{{_product}},"like":"{{id}}"}""", id);

        Assert.Equal(id, Assert.Single(await _scenario.TakeAsync("admin.dead", 1)).BasicProperties.MessageId);
    }

    [Fact]
    public async Task A_like_for_an_unknown_product_is_acknowledged_and_ignored()
    {
        await StartCountingAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", "999999", "a");
        await channel.SendAsync("admin", "product_liked", $"{_product}", "b");
        await WaitForLikesAsync(1);
        Assert.Equal(0u, await channel.CountAsync("admin"));
        Assert.Equal(0u, await channel.CountAsync("admin.dead"));
    }

    [Fact]
    public async Task A_consumer_receives_no_more_messages_than_its_prefetch_count()
    {
        await StartCountingAsync(("Messaging:BatchSize", "5"), ("Messaging:Prefetch", "10"));
        await using var channel = await _scenario.OpenChannelAsync();
        await using var db = _scenario.OpenAdmin();
        await using var transaction = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"SELECT id FROM product WHERE id = {_product} FOR UPDATE");
        for (var like = 0; like < 50; like++)
            await channel.SendAsync("admin", "product_liked", $"{_product}", $"like {like}");

        // The first batch waits for the locked row. Messages above the prefetch count stay available to other consumers.
        var others = await _scenario.TakeAsync("admin", 40);
        await transaction.RollbackAsync();
        await WaitForLikesAsync(50ul - (ulong)others.Count);
    }

    [Fact]
    public async Task A_consumer_declares_a_deleted_queue_again_and_continues()
    {
        // With this setting, the consumer must react to the broker's notification instead of a timeout.
        await StartCountingAsync(("Messaging:ConsumerSilence", "00:05:00"));
        await using (var channel = await _scenario.OpenChannelAsync())
            await channel.QueueDeleteAsync("admin");

        await _scenario.WaitForQueueAsync("admin");
        await using var next = await _scenario.OpenChannelAsync();
        await next.SendAsync("admin", "product_liked", $"{_product}", "a");
        await WaitForLikesAsync(1);
    }

    [Fact]
    public async Task A_consumer_that_was_cancelled_without_notification_is_restarted()
    {
        await using var proxy = new CancelDroppingProxy(_scenario.Broker);
        await _scenario.StartAdminWorkerAsync(("ConnectionStrings:messaging", proxy.Address), ("Messaging:ConsumerSilence", "00:00:01"));
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "a");
        await WaitForLikesAsync(1);

        await channel.QueueDeleteAsync("admin");
        await Eventually.IsTrueAsync(() => Task.FromResult(proxy.DroppedCancels == 1), "the notification is dropped");
        await _scenario.DeclareTopologyAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "b");
        await WaitForLikesAsync(2);
    }

    /// <summary>The broker still lists such a consumer but doesn't deliver messages to it.</summary>
    [Fact]
    public async Task A_queue_that_is_deleted_and_immediately_declared_again_is_consumed()
    {
        await _scenario.StartAdminWorkerAsync(("Messaging:ConsumerSilence", "00:00:01"));
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "a");
        await WaitForLikesAsync(1);

        await channel.QueueDeleteAsync("admin");
        await _scenario.DeclareTopologyAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "b");
        await WaitForLikesAsync(2);
    }

    [Fact]
    public async Task A_message_waits_until_its_dead_letter_queue_exists()
    {
        await StartCountingAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "a");
        await WaitForLikesAsync(1);

        await channel.QueueDeleteAsync("admin.dead");
        await channel.SendAsync("admin", "product_liked", "not json", "b");
        Assert.Equal("b", Assert.Single(await _scenario.TakeAsync("admin.dead", 1)).BasicProperties.MessageId);
    }

    [Fact]
    public async Task Two_workers_count_all_likes_of_a_product()
    {
        await _scenario.StartAdminWorkerAsync(("Messaging:BatchSize", "5"), ("Messaging:Prefetch", "10"));
        await _scenario.StartAdminWorkerAsync(("Messaging:BatchSize", "5"), ("Messaging:Prefetch", "10"));
        await _scenario.DeclareTopologyAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        const int Count = 500;
        await Task.WhenAll(
            Enumerable.Range(1, Count).Select(id => channel.SendAsync("admin", "product_liked", $"{_product}", $"like {id}").AsTask())
        );
        await WaitForLikesAsync(Count);
    }

    [Fact]
    public async Task An_existing_queue_with_other_arguments_is_used_and_the_health_is_degraded()
    {
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.QueueDeclareAsync("admin", durable: true, exclusive: false, autoDelete: false);
        var worker = await _scenario.StartAdminWorkerAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", "a");
        await WaitForLikesAsync(1);

        var health = await worker.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync();
        Assert.Equal(HealthStatus.Degraded, health.Status);
        Assert.Contains("admin", health.Entries["queues"].Description, StringComparison.Ordinal);
    }

    private async Task<IHost> StartCountingAsync(params (string Key, string Value)[] settings)
    {
        var worker = await _scenario.StartAdminWorkerAsync(settings);
        await _scenario.DeclareTopologyAsync();
        return worker;
    }

    /// <summary>Stops the worker, which completes its batch, and asserts that it created no dead letters.</summary>
    private static async Task AssertNoDeadLettersAsync(IHost worker, IChannel channel)
    {
        await worker.StopAsync();
        Assert.Equal(0u, await channel.CountAsync("admin.dead"));
    }

    private Task WaitForLikesAsync(ulong expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _scenario.OpenAdmin();
                var likes = (await db.Products.SingleAsync(product => product.Id == _product)).Likes;
                Assert.True(likes <= expected, $"{likes} likes were counted instead of {expected}.");
                return likes == expected;
            },
            $"{expected} likes are counted"
        );

    private static string? Header(BasicGetResult message, string name) =>
        message.BasicProperties.Headers!.TryGetValue(name, out var value) && value is byte[] text ? Encoding.UTF8.GetString(text) : null;
}
