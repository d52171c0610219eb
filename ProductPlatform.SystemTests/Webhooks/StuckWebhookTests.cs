using System.Net;
using Admin.Application.Webhooks;
using Admin.Data.Webhooks;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Webhooks;

/// <summary>Tests what an administrator learns and can do when a receiver refuses events.</summary>
[Trait("Category", "BothServers")]
public sealed class StuckWebhookTests : IAsyncLifetime
{
    private readonly DashboardFixture _dashboard = new();
    private Scenario _scenario = null!;
    private WebhookReceiver _receiver = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _receiver = await WebhookReceiver.StartAsync();
        await _dashboard.StartAsync(_scenario.AdminDatabase, _scenario.Broker);
    }

    public async Task DisposeAsync()
    {
        await _dashboard.DisposeAsync();
        await _scenario.DisposeAsync();
        await _receiver.DisposeAsync();
    }

    [Theory]
    [InlineData(422)]
    [InlineData(410)]
    public async Task Each_refused_event_shows_its_answer_and_is_skipped_by_itself(int status)
    {
        var page = $"/admin/webhooks/{(await _receiver.SubscribeAsync(_scenario)).Id}";
        var mugs = await _scenario.AddMugsAsync(4);
        _receiver.Status = received => mugs.AsSpan(1..3).Contains((int)received.Data["productId"]!) ? status : 200;
        _receiver.Complete = context => context.Response.WriteAsync("<b>No price");
        await _scenario.StartWebhooksAsync();
        using var owner = await _dashboard.VisitAsSuperuserAsync();

        var first = await WaitForFailureAsync(other: null);
        Assert.Matches("(?s)Skip this event.*&lt;b&gt;No price", await owner.ReadAsync(page));
        await owner.PostStatusAsync(page + "?handler=Skip", ("message", first));
        var second = await WaitForFailureAsync(other: first);
        await owner.PostStatusAsync(page + "?handler=Skip", ("message", first));
        Assert.Contains("Nothing was skipped", await owner.ReadAsync(page), StringComparison.Ordinal);
        await owner.PostStatusAsync(page + "?handler=Skip", ("message", second));
        await _scenario.WaitForWebhooksAsync();

        Assert.Equal(mugs, _receiver.Attempts.Select(attempt => (int)attempt.Data["productId"]!).Distinct());
        Assert.Equal(0, (await ReadWebhookAsync()).Failures);
        Assert.Contains($"event product.created #{mugs[2]} of webhook", await owner.ReadAsync("/admin/changes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Unticking_a_type_asks_before_it_drops_events_and_ticking_likes_announces_no_old_totals()
    {
        var page = $"/admin/webhooks/{(await _receiver.SubscribeAsync(_scenario, "product.created")).Id}";
        await _scenario.AddMugsAsync(3);
        await _dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 5"));
        using var owner = await _dashboard.VisitAsSuperuserAsync();
        (string, string)[] form = [("url", _receiver.Url), ("events", WebhookTypes.LikesChanged)];

        using var question = await owner.PostAsync(page, form);
        Assert.Contains("3 waiting events have a type", await question.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        Assert.Equal("product.created", (await ReadWebhookAsync()).Events);
        Assert.Equal(302, await owner.PostStatusAsync(page, [.. form, ("drop", "true")]));
        await _scenario.StartWebhooksAsync();
        await _scenario.WaitForWebhooksAsync();

        Assert.Equal([WebhookTypes.Reset], _receiver.Attempts.Select(attempt => attempt.Type));
    }

    [Fact]
    public async Task A_test_can_have_the_newest_product()
    {
        var mugs = await _scenario.AddMugsAsync(2);
        var page = $"/admin/webhooks/{(await _receiver.SubscribeAsync(_scenario)).Id}";
        using var owner = await _dashboard.VisitAsSuperuserAsync();

        await owner.PostStatusAsync(page + "?handler=Product");
        await _scenario.StartWebhooksAsync();

        var sent = (await _receiver.WaitForAsync(1))[0];
        Assert.Equal(("product.updated", mugs[1]), (sent.Type, (int)sent.Data["product"]!["id"]!));
    }

    [Fact]
    public async Task Only_administrators_get_one_mail_about_a_pause_also_after_an_outage_of_the_mail_server()
    {
        await using var server = new MailServer { Errors = { ["MAIL"] = 553 } };
        await using var app = _dashboard.Start([.. server.Settings, ("Proxy:PublicAddress", "https://admin.example")]);
        var notifier = app.Services.GetServices<IHostedService>().OfType<PauseNotifier>().Single();
        await notifier.StopAsync(default);
        var administrator = await _dashboard.AddUserAsync(user => user.IsSuperuser = true);
        var editor = await _dashboard.AddUserAsync(null, "products.view", "products.change");
        var webhook = await _receiver.SubscribeAsync(_scenario);
        _receiver.Status = _ => (int)HttpStatusCode.Gone;
        await _scenario.AddMugsAsync();
        await _scenario.StartWebhooksAsync();
        await WaitForFailureAsync(other: null);

        await notifier.RunOnceAsync(default);
        server.Errors.Clear();
        await Task.WhenAll(notifier.RunOnceAsync(default), notifier.RunOnceAsync(default));
        await notifier.RunOnceAsync(default);

        Assert.Matches(
            $"(?s)HTTP 410.*https://admin.example/admin/webhooks/{webhook.Id}",
            Assert.Single(server.SentTo(administrator.Email!)).TextBody
        );
        Assert.Empty(server.SentTo(editor.Email!));
    }

    private async Task<string> WaitForFailureAsync(string? other) =>
        (await Eventually.GetAsync(ReadWebhookAsync, webhook => webhook.FailedId is { } id && id != other)).FailedId!;

    private Task<Webhook> ReadWebhookAsync() => _dashboard.QueryAsync(db => db.Webhooks.SingleAsync());
}
