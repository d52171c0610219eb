using Admin.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.DeadLetters;

/// <summary>Tests replaying dead letters.</summary>
public sealed class ReplayTests : IAsyncLifetime
{
    private DeadLetterScenario _dead = null!;

    public async Task InitializeAsync() => _dead = await DeadLetterScenario.StartAsync();

    public async Task DisposeAsync() => await _dead.DisposeAsync();

    [Fact]
    public async Task A_replay_returns_the_outcome_of_each_message()
    {
        await _dead.AddDeadLetterAsync("good");
        await _dead.AddDeadLetterAsync("applied before");
        await _dead.Channel.SendAsync("admin", "product_liked", $"{_dead.Product}", "applied before");
        await _dead.Channel.SendAsync("admin.dead", "no such event", "body", "bad");
        await WaitForLikesAsync(1);

        var report = await _dead.Box.ReplayAsync(DeadLetterScenario.Queue, _ => true, TimeSpan.FromMinutes(1), CancellationToken.None);

        Assert.Equal(
            [("good", ReplayOutcome.Succeeded), ("applied before", ReplayOutcome.Duplicate), ("bad", ReplayOutcome.Failed)],
            report.Letters.Select(letter => (letter.Id, letter.Outcome))
        );
        Assert.Contains("not known", report.Letters[2].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_consumer_a_replayed_message_has_no_outcome_yet()
    {
        await _dead.Worker.StopAsync();
        await _dead.AddDeadLetterAsync("waiting");

        var report = await _dead.Box.ReplayAsync(DeadLetterScenario.Queue, _ => true, TimeSpan.FromSeconds(1), CancellationToken.None);

        Assert.Equal(ReplayOutcome.Pending, Assert.Single(report.Letters).Outcome);
    }

    [Fact]
    public async Task A_replayed_message_is_processed_exactly_once()
    {
        await _dead.AddDeadLetterAsync("like");
        Assert.Equal(1, await ReplayAsync("like"));
        await WaitForLikesAsync(1);

        await _dead.AddDeadLetterAsync("like");
        Assert.Equal(1, await ReplayAsync("like"));
        await WaitForSentinelLikesAsync(2);
        await _dead.WaitForDeadLettersAsync(0);
    }

    [Fact]
    public async Task A_replayed_message_is_sent_only_to_its_original_queue()
    {
        await _dead.Channel.SendAsync("admin", "product_liked", "not json", "copied", new() { ["CC"] = new List<object> { "main" } });
        await _dead.WaitForDeadLettersAsync(1);
        Assert.Equal(1u, await _dead.Channel.CountAsync("main"));

        await ReplayAsync("copied");
        await Eventually.IsTrueAsync(
            async () => await _dead.Box.FindAsync(DeadLetterScenario.Queue, "copied", CancellationToken.None) is { DeadLetter.Replays: 1 },
            "the message is a dead letter again"
        );
        Assert.Equal(1u, await _dead.Channel.CountAsync("main"));
    }

    [Fact]
    public async Task A_replay_reaches_no_other_queue_of_the_exchange()
    {
        await _dead.Channel.QueueDeclareAsync("bystander", durable: true, exclusive: false, autoDelete: false);
        await _dead.Channel.QueueBindAsync("bystander", Topology.LikeExchange, "#");
        await _dead.AddDeadLetterAsync("like");

        await ReplayAsync();

        await WaitForLikesAsync(1);
        Assert.Equal(0u, await _dead.Channel.CountAsync("bystander"));
    }

    [Fact]
    public async Task Two_concurrent_replays_process_each_message_once()
    {
        for (var letter = 0; letter < 30; letter++)
            await _dead.AddDeadLetterAsync($"letter {letter}");

        var replayed = await Task.WhenAll(ReplayAsync(), ReplayAsync(box: _dead.NewStore()));

        Assert.Equal(30, replayed.Sum());
        await WaitForSentinelLikesAsync(31);
    }

    [Theory]
    [InlineData("like")]
    [InlineData(null)]
    public async Task A_replay_that_is_interrupted_before_the_acknowledgement_loses_and_duplicates_nothing(string? messageId)
    {
        await _dead.AddDeadLetterAsync(messageId);
        await using (var session = await _dead.OpenSessionAsync(CancellationToken.None))
        {
            await foreach (var taken in session.TakeAsync(_ => true, CancellationToken.None))
                await session.PublishAsync(taken.Message!, replayQueue: null);
        }

        await WaitForLikesAsync(1);
        Assert.Equal(1, await ReplayAsync());
        await WaitForSentinelLikesAsync(2);
    }

    [Fact]
    public async Task Two_equal_likes_without_an_id_are_both_counted_after_a_replay()
    {
        await _dead.Worker.StopAsync();
        var refusing = await _dead.Scenario.StartAsync(
            "Admin.Worker",
            builder =>
            {
                builder.AddAdminData();
                builder.AddConsumer<AdminDbContext, ProductLiked, RefusingHandler>(DeadLetterScenario.Queue);
            },
            ("Messaging:MaxAttempts", "1")
        );
        for (var like = 0; like < 2; like++)
            await _dead.Channel.SendAsync("admin", "product_liked", $"{_dead.Product}");
        await _dead.WaitForDeadLettersAsync(2);
        await refusing.StopAsync();
        await _dead.Scenario.StartAdminWorkerAsync();

        await ReplayAsync();

        await WaitForLikesAsync(2);
    }

    [Fact]
    public async Task A_message_that_is_dead_lettered_again_has_a_replay_count()
    {
        await _dead.Channel.SendAsync("admin", "product_liked", "not json", "a");
        await _dead.WaitForDeadLettersAsync(1);

        Assert.Equal(1, await ReplayAsync());

        await Eventually.IsTrueAsync(
            async () =>
                (await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None)).Letters is [{ Id: "a", Replays: 1 }],
            "the message is a dead letter again after one replay"
        );
    }

    [Fact]
    public async Task A_failed_replay_keeps_the_source_and_the_time_of_the_first_failure()
    {
        await _dead.Channel.BasicPublishAsync(
            "product_liked",
            "product_liked",
            mandatory: true,
            new BasicProperties { MessageId = "a", Type = "product_liked" },
            "not json"u8.ToArray()
        );
        await _dead.WaitForDeadLettersAsync(1);
        var before = (await FindAsync()).DeadLetter;

        Assert.Equal(1, await ReplayAsync());
        await Eventually.IsTrueAsync(async () => (await FindAsync())?.DeadLetter.Replays == 1, "the message is a dead letter again");

        var after = (await FindAsync()).DeadLetter;
        Assert.Equal(
            ("product_liked", "product_liked", before.FirstFailure),
            (after.OriginalExchange, after.OriginalRoutingKey, after.FirstFailure)
        );
        Assert.True(after.LastFailure > before.LastFailure);
    }

    private async Task<DeadLetterContent> FindAsync() =>
        (await _dead.Box.FindAsync(DeadLetterScenario.Queue, "a", CancellationToken.None))!;

    [Fact]
    public async Task A_replay_without_its_queue_fails_and_keeps_the_dead_letter()
    {
        await _dead.AddDeadLetterAsync("like");
        await _dead.Worker.StopAsync();
        await _dead.Channel.QueueDeleteAsync("admin");

        await Assert.ThrowsAsync<BrokerUnavailableException>(() => ReplayAsync());

        Assert.Equal(1, (await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None)).Total);
    }

    private async Task<int> ReplayAsync(string? id = null, DeadLetterStore? box = null) =>
        (
            await (box ?? _dead.Box).ReplayAsync(
                DeadLetterScenario.Queue,
                letter => id is null || letter.Id == id,
                TimeSpan.Zero,
                CancellationToken.None
            )
        )
            .Letters
            .Count;

    /// <summary>Sends another like. When it is counted, all earlier ones have been processed.</summary>
    private async Task WaitForSentinelLikesAsync(ulong expected)
    {
        var sentinel = Guid.CreateVersion7();
        await _dead.Channel.SendAsync("admin", "product_liked", $"{_dead.Product}", sentinel.ToString());
        await Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _dead.Scenario.OpenAdmin();
                return await db.Set<InboxMessage>().AnyAsync(row => row.MessageId == sentinel);
            },
            "the sentinel is counted"
        );
        await WaitForLikesAsync(expected);
    }

    private Task WaitForLikesAsync(ulong expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _dead.Scenario.OpenAdmin();
                var likes = (await db.Products.SingleAsync(product => product.Id == _dead.Product)).Likes;
                Assert.True(likes <= expected, $"{likes} likes were counted instead of {expected}.");
                return likes == expected;
            },
            $"{expected} likes are counted"
        );

    private sealed class RefusingHandler : IBatchHandler<AdminDbContext, ProductLiked>
    {
        public Task HandleAsync(AdminDbContext db, IReadOnlyList<ProductLiked> events, CancellationToken cancellationToken) =>
            throw new InvalidOperationException("a fault that will be repaired");
    }
}
