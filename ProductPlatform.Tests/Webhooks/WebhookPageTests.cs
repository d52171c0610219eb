using System.Net;
using Admin.Data.Sending;
using Admin.Data.Webhooks;
using Microsoft.EntityFrameworkCore;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Webhooks;

public sealed class WebhookPageTests : IAsyncLifetime
{
    private readonly DashboardFixture _dashboard = new();
    private Scenario _scenario = null!;
    private WebhookReceiver _receiver = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        _receiver = await WebhookReceiver.StartAsync();
    }

    public async Task DisposeAsync()
    {
        await _dashboard.DisposeAsync();
        await _scenario.DisposeAsync();
        await _receiver.DisposeAsync();
    }

    [Fact]
    public async Task An_endpoint_needs_a_new_web_address_shows_its_secret_once_and_can_be_deleted()
    {
        using var owner = await SignInAsync();
        foreach (var wrong in (string[])["ftp://example.org", "example.org", "https://ann:key@example.org"])
            Assert.Contains("Enter an address", await AddAsync(owner, wrong), StringComparison.Ordinal);
        Assert.StartsWith(Webhook.SecretPrefix, ReadSecret(await AddAsync(owner, _receiver.Url)), StringComparison.Ordinal);
        Assert.Contains("Another webhook", await AddAsync(owner, _receiver.Url), StringComparison.Ordinal);
        var page = $"/admin/webhooks/{(await ReadWebhookAsync()).Id}";
        Assert.DoesNotContain(Webhook.SecretPrefix, await owner.ReadAsync(page), StringComparison.Ordinal);

        await owner.PostStatusAsync(page + "?handler=Delete");
        Assert.Equal(404, await owner.StatusAsync(page));
    }

    [Fact]
    public async Task A_replaced_secret_also_signs_for_another_day()
    {
        using var owner = await SignInAsync();
        var first = ReadSecret(await AddAsync(owner, _receiver.Url));
        var page = $"/admin/webhooks/{(await ReadWebhookAsync()).Id}";
        await _scenario.StartWebhooksAsync();

        using var replaced = await owner.PostAsync(page + "?handler=Secret");
        var second = ReadSecret(await replaced.Content.ReadAsStringAsync());
        await owner.PostStatusAsync(page + "?handler=Test");
        var test = (await _receiver.WaitForAsync(1))[0];
        Assert.Equal("test", test.Type);
        // StandardWebhooks 1.1.2 skips the last of several signatures, so it gets them one at a time.
        var signatures = test.Headers["webhook-signature"].ToString().Split(' ');
        foreach (var (index, secret) in new[] { second, first }.Index())
        {
            test.Headers["webhook-signature"] = signatures[index];
            test.Verify(secret);
        }

        Assert.Equal([second], (await ReadWebhookAsync()).GetSecrets(DateTime.UtcNow + Webhook.SecretOverlap));
    }

    [Fact]
    public async Task A_paused_endpoint_gets_its_waiting_event_when_it_is_resumed_and_again_on_request()
    {
        using var owner = await SignInAsync();
        await AddAsync(owner, _receiver.Url);
        var page = $"/admin/webhooks/{(await ReadWebhookAsync()).Id}";
        await _scenario.StartWebhooksAsync();

        _receiver.Status = _ => 410;
        await _scenario.AddMugsAsync();
        await Eventually.GetAsync(ReadWebhookAsync, webhook => webhook.IsPaused);
        Assert.Contains("has failed and is paused", await owner.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Matches("(?s)1, the oldest from.*HTTP 410", await owner.ReadAsync(page));

        _receiver.Status = _ => 200;
        await owner.PostStatusAsync(page + "?handler=State", ("paused", "false"));
        var delivered = (await _receiver.WaitForAsync(2))[1];
        await owner.PostStatusAsync(page + "?handler=Repeat", ("message", delivered.Id));
        var repeated = (await _receiver.WaitForAsync(3))[2];
        Assert.Equal((delivered.Id, delivered.Body), (repeated.Id, repeated.Body));
    }

    [Fact]
    public async Task A_restored_copy_sends_nothing_until_it_is_turned_on_and_then_begins_with_a_reset()
    {
        var webhook = await _receiver.SubscribeAsync(_scenario);
        await _scenario.AddMugsAsync();
        await using var connection = new MySqlConnection(_scenario.AdminDatabase);
        await connection.OpenAsync();
        await SendingHold.BeginAsync(connection, default);

        // The event of a new endpoint shows that the worker has looked at all of them.
        await using var witness = await WebhookReceiver.StartAsync();
        await witness.SubscribeAsync(_scenario);
        await _scenario.AddMugsAsync();
        await _scenario.StartWebhooksAsync();
        await witness.WaitForAsync(1);
        using var owner = await SignInAsync();
        Assert.Contains("restored from a backup", await owner.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Empty(_receiver.Attempts);

        await owner.PostStatusAsync("/admin/webhooks?handler=Allow");

        var attempts = await _receiver.WaitForAsync(3);
        Assert.Equal(["catalogue.reset", "product.created", "product.created"], attempts.Select(attempt => attempt.Type));
        attempts[0].Verify(webhook.Secret);
    }

    private static string ReadSecret(string page) => page.Split("<code id=\"secret\">")[1].Split('<')[0];

    private static async Task<string> AddAsync(Visitor owner, string url)
    {
        using var response = await owner.PostAsync("/admin/webhooks/add", ("url", url), ("events", "product.created"));
        return WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync());
    }

    private Task<Webhook> ReadWebhookAsync() => _dashboard.QueryAsync(db => db.Webhooks.SingleAsync());

    private async Task<Visitor> SignInAsync()
    {
        await _dashboard.StartAsync(_scenario.AdminDatabase, _scenario.Broker);
        return await _dashboard.VisitAsSuperuserAsync();
    }
}
