using System.Text;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>
/// Tests that every committed message is acknowledged. The inbox can't recognize likes without a message ID, so a missing acknowledgement
/// would count them twice.
/// </summary>
public sealed class AcknowledgementTests : IAsyncLifetime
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
        await _scenario.DeclareTopologyAsync();
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Likes_with_invalid_timestamps_are_counted_once()
    {
        long[] timestamps = [1_795_782_861_449, long.MaxValue, long.MinValue, -1, 253_402_300_800];
        await using var channel = await _scenario.OpenChannelAsync();
        foreach (var timestamp in timestamps)
        {
            await channel.SendAsync(
                "admin",
                new BasicProperties { Type = "product_liked", Timestamp = new AmqpTimestamp(timestamp) },
                Encoding.UTF8.GetBytes($"{_product}")
            );
        }

        await LikeAsync(channel);

        await _scenario.StartAdminWorkerAsync(("Messaging:MaxAttempts", "1"));

        await WaitForLikesAsync((ulong)timestamps.Length + 1);
        await WaitForEmptyQueueAsync(channel);
        Assert.Equal(0u, await channel.CountAsync("admin.dead"));
    }

    [Fact]
    public async Task A_full_dead_letter_queue_delays_no_like_and_none_is_counted_twice()
    {
        // A quorum queue starts to reject messages after the limit is exceeded, so an empty queue accepts one.
        await using var channel = await _scenario.OpenChannelAsync();
        foreach (var letter in (string[])["first", "second"])
            await channel.SendAsync("admin.dead", "product_liked", letter);
        await RunPolicyCommandAsync(
            "set_policy",
            "full",
            @"^admin\.dead$",
            """{"max-length":1,"overflow":"reject-publish"}""",
            "--apply-to",
            "queues"
        );
        await LikeAsync(channel);
        await channel.SendAsync("admin", "product_liked", "poison");
        await LikeAsync(channel);

        await _scenario.StartAdminWorkerAsync();

        await WaitForLikesAsync(2);
        for (ulong like = 3; like <= 6; like++)
        {
            await LikeAsync(channel);
            await WaitForLikesAsync(like);
        }

        // Only the invalid message is not acknowledged.
        await _scenario.WaitForMessageCountAsync("admin", 1);
        await RunPolicyCommandAsync("clear_policy", "full");
        Assert.Equal(
            ["first", "second", "poison"],
            (await _scenario.TakeAsync("admin.dead", 3)).Select(letter => Encoding.UTF8.GetString(letter.Body.Span))
        );
        await WaitForLikesAsync(6);
        await WaitForEmptyQueueAsync(channel);
    }

    [Fact]
    public async Task A_like_whose_commit_response_was_lost_is_counted_once()
    {
        await using var proxy = new DatabaseProxy((int)new MySqlConnectionStringBuilder(_scenario.AdminDatabase).Port);
        await _scenario.StartAdminWorkerAsync(("ConnectionStrings:admindb", proxy.Through(_scenario.AdminDatabase)));
        proxy.LoseNextCommit();
        await using var channel = await _scenario.OpenChannelAsync();
        await LikeAsync(channel);

        await WaitForEmptyQueueAsync(channel);
        await WaitForLikesAsync(1);
        Assert.Equal(1, proxy.LostCommits);
    }

    [Theory]
    [InlineData(0, 2)]
    [InlineData(1, 1)]
    [InlineData(2, 0)]
    public async Task A_redelivered_like_is_counted_unless_it_was_applied_without_an_acknowledgement(int applied, int counted)
    {
        await using var channel = await _scenario.OpenChannelAsync();
        await LikeAsync(channel);
        await LikeAsync(channel);
        await RedeliverAsync(2);
        await using (var db = _scenario.OpenAdmin())
        {
            var fingerprint = Fingerprints.Create(new BasicProperties { Type = "product_liked" }, Encoding.UTF8.GetBytes($"{_product}"));
            db.AddRange(
                Enumerable
                    .Range(0, applied)
                    .Select(_ => new UnacknowledgedMessage(Guid.CreateVersion7(), fingerprint, DateTime.UtcNow.AddMinutes(-5)))
            );
            await db.SaveChangesAsync();
        }

        await _scenario.StartAdminWorkerAsync();
        await WaitForEmptyQueueAsync(channel);

        await WaitForLikesAsync((ulong)counted);
        await Eventually.IsTrueAsync(async () => await UnacknowledgedAsync() == 0, "the acknowledged messages are deleted");
    }

    [Fact]
    public async Task A_redelivered_like_waits_while_another_consumer_can_still_acknowledge_it()
    {
        await using var channel = await _scenario.OpenChannelAsync();
        await LikeAsync(channel);
        await RedeliverAsync(1);
        var fingerprint = Fingerprints.Create(new BasicProperties { Type = "product_liked" }, Encoding.UTF8.GetBytes($"{_product}"));
        await using var db = _scenario.OpenAdmin();
        // The row stays young, however long the test takes.
        var twin = new UnacknowledgedMessage(Guid.CreateVersion7(), fingerprint, DateTime.UtcNow.AddHours(1));
        db.Add(twin);
        await db.SaveChangesAsync();
        await _scenario.StartAdminWorkerAsync();

        // When a later like is counted, the consumer has seen the first one.
        await LikeAsync(channel);
        await WaitForLikesAsync(1);
        db.Remove(twin);
        await db.SaveChangesAsync();

        await WaitForLikesAsync(2);
    }

    [Fact]
    public async Task A_redelivered_like_does_not_wait_for_rows_of_other_messages()
    {
        await using var channel = await _scenario.OpenChannelAsync();
        await LikeAsync(channel);
        await RedeliverAsync(1);
        await using var db = _scenario.OpenAdmin();
        await using var transaction = await db.Database.BeginTransactionAsync();
        db.AddRange(
            Enumerable.Range(0, 100).Select(_ => new UnacknowledgedMessage(Guid.CreateVersion7(), Guid.NewGuid(), DateTime.UtcNow))
        );
        await db.SaveChangesAsync();

        await _scenario.StartAdminWorkerAsync();

        await WaitForLikesAsync(1);
    }

    [Fact]
    public async Task An_equal_like_after_the_acknowledgement_is_another_like()
    {
        await _scenario.StartAdminWorkerAsync();
        await using var channel = await _scenario.OpenChannelAsync();
        for (ulong like = 1; like <= 3; like++)
        {
            await LikeAsync(channel);
            await WaitForLikesAsync(like);
        }

        await Eventually.IsTrueAsync(async () => await UnacknowledgedAsync() == 0, "the acknowledged messages are deleted");
    }

    private ValueTask LikeAsync(IChannel channel) => channel.SendAsync("admin", "product_liked", $"{_product}");

    /// <summary>Takes messages and requeues them, so that the broker marks them as redelivered.</summary>
    private async Task RedeliverAsync(int count)
    {
        await using var channel = await _scenario.OpenChannelAsync();
        for (var message = 0; message < count; message++)
            Assert.NotNull(await channel.BasicGetAsync("admin", autoAck: false));
    }

    private async Task<int> UnacknowledgedAsync()
    {
        await using var db = _scenario.OpenAdmin();
        return await db.Set<UnacknowledgedMessage>().CountAsync();
    }

    private Task<string> RunPolicyCommandAsync(params string[] arguments) =>
        _scenario.Servers.RabbitMqCtlAsync([arguments[0], "-p", new Uri(_scenario.Broker).AbsolutePath[1..], .. arguments[1..]]);

    private async Task WaitForEmptyQueueAsync(IChannel channel)
    {
        await _scenario.WaitForMessageCountAsync("admin", 0);
        Assert.Equal(0u, await channel.CountAsync("admin"));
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
}
