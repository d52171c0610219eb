using System.Text;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.DeadLetters;

/// <summary>Tests listing and discarding dead letters.</summary>
public sealed class DeadLetterTests : IAsyncLifetime
{
    private DeadLetterScenario _dead = null!;

    public async Task InitializeAsync() => _dead = await DeadLetterScenario.StartAsync();

    public async Task DisposeAsync() => await _dead.DisposeAsync();

    [Fact]
    public async Task Listing_dead_letters_keeps_their_number_and_order()
    {
        for (var letter = 1; letter <= 5; letter++)
            await _dead.AddDeadLetterAsync($"letter {letter}");

        var first = await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 100, CancellationToken.None);
        await _dead.Box.FindAsync(DeadLetterScenario.Queue, "letter 3", CancellationToken.None);
        var second = await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 100, CancellationToken.None);

        Assert.Equal(["letter 1", "letter 2", "letter 3", "letter 4", "letter 5"], second.Letters.Select(letter => letter.Id));
        Assert.Equal(first.Letters, second.Letters);
    }

    [Fact]
    public async Task A_page_of_dead_letters_has_the_total_count()
    {
        for (var letter = 1; letter <= 5; letter++)
            await _dead.AddDeadLetterAsync($"letter {letter}");

        var page = await _dead.Box.ListAsync(DeadLetterScenario.Queue, 3, 1, CancellationToken.None);

        Assert.Equal("letter 4", Assert.Single(page.Letters).Id);
        Assert.Equal(5, page.Total);
    }

    [Fact]
    public async Task Twenty_thousand_dead_letters_are_paged_in_order_by_concurrent_readers()
    {
        const int Count = 20_000;
        // The messages of one window are sent at the same time, so their order is unknown.
        const int Window = 250;
        foreach (var window in Enumerable.Range(1, Count).Chunk(Window))
            await Task.WhenAll(window.Select(number => _dead.AddDeadLetterAsync($"letter {number:d5}").AsTask()));

        var pages = await Task.WhenAll(Enumerable.Range(0, 4).Select(reader => ListInTurnAsync(reader * 5000, 5000)));

        var listed = pages.SelectMany(page => page.Letters).Select(letter => letter.Id).ToList();
        Assert.Equal(
            Enumerable.Range(1, Count).Select(number => $"letter {number:d5}"),
            listed.Chunk(Window).SelectMany(window => window.Order())
        );
        Assert.All(pages, page => Assert.Equal(Count, page.Total));
        var found = await _dead.Box.FindAsync(DeadLetterScenario.Queue, "15000", CancellationToken.None);
        Assert.Equal(listed[15_000 - 1], found?.DeadLetter.Id);

        // Discard every second dead letter, then the rest.
        Assert.Equal(
            Count / 2,
            await _dead.Box.DiscardAsync(DeadLetterScenario.Queue, letter => letter.Id[^1] % 2 == 0, CancellationToken.None)
        );
        Assert.Equal((uint)Count / 2, await _dead.Channel.CountAsync("admin.dead"));
        Assert.Equal(
            Count / 2,
            await _dead.Box.DiscardAsync(DeadLetterScenario.Queue, letter => letter.Matches("LETTER"), CancellationToken.None)
        );
        Assert.Equal(0u, await _dead.Channel.CountAsync("admin.dead"));
    }

    [Fact]
    public async Task A_malformed_message_is_listed_with_its_reason_times_and_source()
    {
        await _dead.Channel.SendAsync("admin", "product_liked", "not json", "a");
        await _dead.WaitForDeadLettersAsync(1);

        var found = await _dead.Box.FindAsync(DeadLetterScenario.Queue, "1", CancellationToken.None);

        Assert.NotNull(found);
        Assert.Equal("not json", Encoding.UTF8.GetString(found.Body.Span));
        Assert.Contains("not JSON", found.DeadLetter.Reason, StringComparison.Ordinal);
        Assert.Equal("admin", found.DeadLetter.OriginalRoutingKey);
        Assert.NotNull(found.DeadLetter.FirstFailure);
        Assert.Equal("product_liked", found.Properties["type"]);
    }

    [Fact]
    public async Task A_cancelled_listing_stops_at_once_and_changes_nothing()
    {
        for (var letter = 1; letter <= 3; letter++)
            await _dead.AddDeadLetterAsync($"letter {letter}");
        using var brokenOff = new CancellationTokenSource();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(async () =>
        {
            await using var session = await _dead.OpenSessionAsync(brokenOff.Token);
            await foreach (var message in session.TakeAsync(_ => true, brokenOff.Token))
                await brokenOff.CancelAsync();
        });

        Assert.Equal(
            ["letter 1", "letter 2", "letter 3"],
            (await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None)).Letters.Select(letter => letter.Id)
        );
    }

    [Fact]
    public async Task Listing_waits_until_the_broker_can_count_the_dead_letters_and_keeps_their_order()
    {
        for (var letter = 1; letter <= 5; letter++)
            await _dead.AddDeadLetterAsync($"letter {letter}");
        // The listing returns all messages to the queue. After that, a message that is returned alone moves to the end.
        var before = await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None);
        await ControlLeaderAsync("suspend");
        Task<DeadLetterPage> listing;
        Task<long> counting;
        try
        {
            // A queue without a leader reports 0 messages and 0 consumers.
            listing = _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None);
            counting = _dead.NewQueueDepth().CountWaitingAsync("admin.dead", CancellationToken.None);
            for (var answer = 0; answer < 5; answer++)
                Assert.Equal(0u, await _dead.Channel.CountAsync("admin.dead"));
        }
        finally
        {
            await ControlLeaderAsync("resume");
        }

        Assert.Equal(5, before.Total);
        Assert.Equal(before.Letters, (await listing).Letters);
        Assert.Equal(5, await counting);
    }

    [Fact]
    public async Task An_empty_queue_is_counted_when_every_answer_of_the_broker_is_slow()
    {
        // With this clock, every measured request takes 300 ms.
        var depth = _dead.NewQueueDepth(new FakeTimeProvider { AutoAdvanceAmount = TimeSpan.FromMilliseconds(300) });

        Assert.Equal(0, await depth.CountWaitingAsync("admin.dead", CancellationToken.None).WaitAsync(Eventually.Timeout));
    }

    /// <summary>Suspends or resumes the leader process of the dead-letter queue.</summary>
    private Task<string> ControlLeaderAsync(string action) =>
        _dead.Scenario.Servers.RabbitMqCtlAsync(
            "eval",
            $$"""
            {ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"{{new Uri(_dead.Scenario.Broker).AbsolutePath[
                1..
            ]}}">>, queue, <<"admin.dead">>)),
            {Name, _} = amqqueue:get_pid(Q),
            sys:{{action}}(whereis(Name)).
            """
        );

    [Fact]
    public async Task A_second_operator_waits_for_the_first_and_then_sees_all_dead_letters()
    {
        for (var letter = 1; letter <= 5; letter++)
            await _dead.AddDeadLetterAsync($"letter {letter}");
        await using (var session = await _dead.OpenSessionAsync(CancellationToken.None))
        {
            Assert.Equal(5, await session.TakeAsync(_ => true, CancellationToken.None).CountAsync());
            using var timeout = new CancellationTokenSource(TimeSpan.FromSeconds(2));
            await Assert.ThrowsAnyAsync<OperationCanceledException>(() =>
                _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, timeout.Token)
            );
        }

        Assert.Equal(5, (await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None)).Letters.Count);
    }

    [Fact]
    public async Task Discarding_removes_only_the_selected_message()
    {
        foreach (var letter in (string[])["a", "b", "c"])
            await _dead.AddDeadLetterAsync(letter);

        Assert.Equal(1, await _dead.Box.DiscardAsync(DeadLetterScenario.Queue, letter => letter.Id == "b", CancellationToken.None));

        Assert.Equal(
            ["a", "c"],
            (await _dead.Box.ListAsync(DeadLetterScenario.Queue, 0, 10, CancellationToken.None)).Letters.Select(letter => letter.Id)
        );
    }

    /// <summary>Lists a page as another operator, who tries again if the others need too long on a busy machine.</summary>
    private async Task<DeadLetterPage> ListInTurnAsync(int skip, int limit)
    {
        var store = _dead.NewStore();
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                return await store.ListAsync(DeadLetterScenario.Queue, skip, limit, CancellationToken.None);
            }
            catch (BrokerUnavailableException busy)
                when (attempt < 8 && busy.Message.StartsWith("Another operator", StringComparison.Ordinal))
            {
                // The store has already waited for the lock, so the next attempt needs no pause.
            }
        }
    }
}
