using System.Collections.Concurrent;
using System.Diagnostics;
using Admin.Data;
using Admin.Data.Products;
using Admin.Data.Webhooks;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Webhooks;

[Trait("Category", "BothServers")]
public sealed class DeliveryTests : IAsyncLifetime
{
    private Scenario _scenario = null!;
    private AdminDbContext _db = null!;
    private WebhookReceiver _receiver = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _db = _scenario.OpenAdmin();
        _receiver = await WebhookReceiver.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await _db.DisposeAsync();
        await _scenario.DisposeAsync();
        await _receiver.DisposeAsync();
    }

    [Fact]
    public async Task Two_replicas_send_the_chosen_events_once_in_order_and_repeat_only_a_failed_one()
    {
        var earlier = (await _scenario.AddMugsAsync())[0];
        var webhook = await _receiver.SubscribeAsync(_scenario, "product.created", "product.deleted");
        _receiver.Status = _ => _receiver.Attempts.Count == 7 ? 500 : 200;
        await _scenario.StartWebhooksAsync();
        await _scenario.StartWebhooksAsync();

        var mugs = await _scenario.AddMugsAsync(600);
        var store = new ProductStore(_db, TimeProvider.System);
        await store.UpdateAsync(earlier, new(content => content with { Title = "Cup" }, "test"), null, default);
        await store.DeleteAsync(earlier, null, "test", default);
        await _scenario.WaitForWebhooksAsync();

        var attempts = _receiver.Attempts.ToArray();
        Assert.Equal([.. mugs[..8], .. mugs[7..], earlier], attempts.Select(attempt => (int)attempt.Data["productId"]!));
        Assert.Equal(attempts[7].Id, attempts[8].Id);
        Assert.Equal(601, attempts.DistinctBy(attempt => attempt.Id).Count());
        Assert.Equal(("product.created", "Mug ☕"), (attempts[0].Type, (string)attempts[0].Data["product"]!["title"]!));
        Assert.Matches(
            """^{"type":"product.deleted","timestamp":"[-\dT:.]+Z","data":{"productId":\d+,"product":null,"url":null,"imageUrl":null,"currency":"USD"}}$""",
            attempts[^1].Body
        );
        Assert.All(attempts, attempt => attempt.Verify(webhook.Secret));
        Assert.Equal(WebhookAttempt.MaxKept, await _db.WebhookAttempts.CountAsync());
    }

    [Fact]
    public async Task A_round_that_sends_events_has_a_span()
    {
        ConcurrentQueue<Activity> spans = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "ProductPlatform.Webhooks",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        var webhook = await _receiver.SubscribeAsync(_scenario, "product.created");
        await _scenario.AddMugsAsync(23);

        await _scenario.StartWebhooksAsync();
        await _scenario.WaitForWebhooksAsync();

        Assert.Contains((webhook.Id, 23), spans.Select(span => ((int)span.GetTagItem("webhook.id")!, (int)span.GetTagItem("job.items")!)));
    }

    [Fact]
    public async Task A_round_that_ends_at_any_event_is_continued_with_the_next_one()
    {
        var webhook = await _receiver.SubscribeAsync(_scenario);
        var mugs = await _scenario.AddMugsAsync(2_200);
        await _db.Database.ExecuteSqlAsync($"UPDATE webhooks SET reset_at = UTC_TIMESTAMP(6)");
        await _db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 3 WHERE id = {mugs[0]}");
        var random = new Random(7);
        // The first rounds end after, at and before the end of a page.
        int[] lengths = [502, 500, 499, .. Enumerable.Range(0, 3).Select(_ => random.Next(1, 60)), mugs.Length];
        List<WebhookAttempt> delivered = [];

        foreach (var length in lengths)
        {
            await using var db = _scenario.OpenAdmin();
            var round = await WebhookRound.TryClaimAsync(db, TimeProvider.System, webhook.Id, default);
            var messages = await round!.ReadAsync(default).Take(length).ToListAsync();
            var sent = messages.ConvertAll(message => message.WithOutcome(message.Attempt with { Status = 200, SentAt = DateTime.UtcNow }));
            await round.FinishAsync(sent, default);
            delivered.AddRange(sent.Select(message => message.Attempt));
        }

        Assert.Equal(
            [("catalogue.reset", 0), .. mugs.Select(id => ("product.created", id)), ("product.likes_changed", mugs[0])],
            delivered.Select(attempt => (attempt.Type, attempt.ProductId ?? 0))
        );
    }

    [Fact]
    public async Task Likes_arrive_as_one_total_and_so_does_their_removal()
    {
        var mugs = await _scenario.AddMugsAsync(3);
        await _db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 2");
        await _receiver.SubscribeAsync(_scenario);
        await _db.Database.ExecuteSqlAsync($"UPDATE product SET likes = IF(id = {mugs[0]}, 40, 0) WHERE id <> {mugs[2]}");

        await _scenario.StartWebhooksAsync();
        await _receiver.WaitForAsync(2);
        await _scenario.WaitForWebhooksAsync();

        Assert.Equal(
            [("product.likes_changed", mugs[0], 40), ("product.likes_changed", mugs[1], 0)],
            _receiver.Attempts.Select(attempt => (attempt.Type, (int)attempt.Data["productId"]!, (int)attempt.Data["likes"]!)).Order()
        );
    }

    [Fact]
    public async Task The_events_of_a_process_that_has_crashed_are_sent_with_the_same_IDs()
    {
        var webhook = await _receiver.SubscribeAsync(_scenario);
        await _scenario.AddMugsAsync(3);
        var abandoned = await WebhookRound.TryClaimAsync(_db, TimeProvider.System, webhook.Id, default);
        var messages = await abandoned!.ReadAsync(default).ToListAsync();
        Assert.Null(await WebhookRound.TryClaimAsync(_db, TimeProvider.System, webhook.Id, default));

        await _db.Database.ExecuteSqlAsync($"UPDATE webhooks SET claimed_until = claimed_until - INTERVAL 30 SECOND");
        await _scenario.StartWebhooksAsync();

        Assert.Equal(
            messages.Select(message => message.Attempt.MessageId),
            (await _receiver.WaitForAsync(3)).Select(attempt => attempt.Id)
        );
    }

    [Theory]
    [InlineData(503, 4, false)]
    [InlineData(503, 6, true)]
    [InlineData(410, 0, true)]
    public async Task An_endpoint_is_paused_after_five_days_or_when_it_is_gone_and_loses_nothing(int status, int days, bool isPaused)
    {
        await _receiver.SubscribeAsync(_scenario);
        var mugs = await _scenario.AddMugsAsync(2);
        await _db.Database.ExecuteSqlAsync($"UPDATE webhooks SET failures = 200, failing_since = UTC_TIMESTAMP() - INTERVAL {days} DAY");
        _receiver.Status = _ => status;
        await _scenario.StartWebhooksAsync();

        var failed = await Eventually.GetAsync(() => _db.Webhooks.AsNoTracking().SingleAsync(), webhook => webhook.Failures > 200);
        Assert.Equal(isPaused, failed.IsPaused);
        Assert.InRange(failed.RetryAt!.Value - DateTime.UtcNow, TimeSpan.FromMinutes(20), TimeSpan.FromMinutes(30));

        _receiver.Status = _ => 200;
        await _db.Database.ExecuteSqlAsync($"UPDATE webhooks SET retry_at = NULL, is_paused = FALSE");
        await _scenario.WaitForWebhooksAsync();
        Assert.Equal([mugs[0], .. mugs], _receiver.Attempts.Select(attempt => (int)attempt.Data["productId"]!));
        Assert.Equal(0, await _db.Webhooks.Select(webhook => webhook.Failures).SingleAsync());
    }

    [Fact]
    public async Task An_endpoint_that_has_missed_expired_events_is_told_to_read_everything()
    {
        await _receiver.SubscribeAsync(_scenario, "product.created");
        await _scenario.AddMugsAsync(2);
        await new ChangeFeed(_db).ExpireAsync([await _db.ProductHistory.MinAsync(entry => entry.Id)], default);

        await _scenario.StartWebhooksAsync();
        await _receiver.WaitForAsync(1);
        var next = await _scenario.AddMugsAsync();

        var attempts = await _receiver.WaitForAsync(2);
        Assert.Equal(("catalogue.reset", "{}"), (attempts[0].Type, attempts[0].Data.ToJsonString()));
        Assert.Equal(next[0], (int)attempts[1].Data["productId"]!);
    }

    [Theory]
    [InlineData("mug.png", "https://shop.example/mug.png")]
    [InlineData("https://cdn.example/a mug.jpg", "https://cdn.example/a%20mug.jpg")]
    [InlineData(
        "http://old.example/pictures/0123456789abcdef0123456789abcdef.webp",
        "https://shop.example/pictures/0123456789abcdef0123456789abcdef.webp"
    )]
    [InlineData("javascript:go()", null)]
    public async Task The_event_of_a_product_has_absolute_addresses_and_the_currency(string image, string? expected)
    {
        await _receiver.SubscribeAsync(_scenario);
        var mug = await new ProductStore(_db, TimeProvider.System).CreateAsync(new("Mug", image), 0, "test", default);

        await _scenario.StartWebhooksAsync(shop: "https://shop.example/");

        var data = (await _receiver.WaitForAsync(1))[0].Data;
        Assert.Equal(
            ($"https://shop.example/products/{mug.Id}", expected, "USD"),
            ((string?)data["url"], (string?)data["imageUrl"], (string?)data["currency"])
        );
    }
}
