using System.Collections.Concurrent;
using Admin.Application.Webhooks;
using Admin.Data;
using Admin.Data.Webhooks;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Webhooks;

/// <summary>Tests how a delivery treats the address of a receiver and its answers.</summary>
[Trait("Category", "BothServers")]
public sealed class ReceiverAnswerTests : IAsyncLifetime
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
    public async Task The_next_attempt_waits_for_the_time_in_Retry_After()
    {
        await _receiver.SubscribeAsync(_scenario);
        _receiver.Status = _ => StatusCodes.Status429TooManyRequests;
        _receiver.Complete = context => Task.FromResult(context.Response.Headers.RetryAfter = "600");
        await _scenario.AddMugsAsync();

        await _scenario.StartWebhooksAsync();

        var failed = await Eventually.GetAsync(() => _db.Webhooks.AsNoTracking().SingleAsync(), webhook => webhook.Failures > 0);
        Assert.Equal(TimeSpan.FromMinutes(10), failed.RetryAt - failed.FailingSince);
    }

    [Fact]
    public async Task A_silent_receiver_delays_no_other_and_an_endless_answer_counts_by_its_status()
    {
        await using var silent = await WebhookReceiver.StartAsync();
        silent.Complete = context => Task.Delay(Timeout.Infinite, context.RequestAborted);
        _receiver.Complete = async context =>
        {
            context.Response.StatusCode = 200;
            while (!context.RequestAborted.IsCancellationRequested)
                await context.Response.WriteAsync(new string('x', 10_000), context.RequestAborted);
        };
        var waiting = await silent.SubscribeAsync(_scenario);
        await _receiver.SubscribeAsync(_scenario);
        await _scenario.AddMugsAsync(5);

        await _scenario.StartWebhooksAsync();

        await silent.WaitForAsync(1);
        Assert.Distinct((await _receiver.WaitForAsync(5)).Select(attempt => attempt.Id));
        Assert.False(await _db.WebhookAttempts.AnyAsync(attempt => attempt.WebhookId == waiting.Id));
        await _scenario.StopHostsAsync();
        await _scenario.StartWebhooksAsync(timeout: "00:00:01");
        Assert.Equal(WebhookFault.TimedOut, (await WaitForAttemptAsync(waiting)).Fault);
    }

    [Theory]
    [InlineData("127.0.0.1")]
    [InlineData("localhost")]
    public async Task An_address_that_is_not_public_is_not_called(string host)
    {
        var webhook = await _receiver.SubscribeAsync(_scenario);
        await _db.Database.ExecuteSqlAsync($"UPDATE webhooks SET url = REPLACE(url, {WebhookReceiver.Host}, {host})");
        await _scenario.AddMugsAsync();

        await _scenario.StartWebhooksAsync(allowedHosts: "");

        Assert.Equal(WebhookFault.NotPublic, (await WaitForAttemptAsync(webhook)).Fault);
        Assert.Empty(_receiver.Attempts);
    }

    [Theory]
    [InlineData(302, false, false)]
    [InlineData(302, true, true)]
    [InlineData(303, true, true)]
    [InlineData(301, true, false)]
    [InlineData(307, true, false)]
    [InlineData(308, true, false)]
    public async Task A_redirect_is_never_followed_and_only_302_and_303_can_count(int status, bool isAccepted, bool isDelivered)
    {
        await using var target = await WebhookReceiver.StartAsync();
        _receiver.Complete = context =>
        {
            context.Response.StatusCode = status;
            context.Response.Headers.Location = target.Url;
            return Task.CompletedTask;
        };
        var webhook = await _receiver.SubscribeAsync(_scenario);
        await _db.Database.ExecuteSqlAsync($"UPDATE webhooks SET accepts_redirects = {isAccepted}");
        await _scenario.AddMugsAsync();

        await _scenario.StartWebhooksAsync();

        var attempt = await WaitForAttemptAsync(webhook);
        Assert.Equal((status, isDelivered, isDelivered ? null : target.Url), (attempt.Status, attempt.IsDelivered, attempt.Answer));
        Assert.Equal(!isAccepted, attempt.Describe().Contains("count a redirect as delivered", StringComparison.Ordinal));
        Assert.Empty(target.Attempts);
    }

    [Fact]
    public async Task A_receiver_that_closes_a_used_connection_has_no_failure()
    {
        ConcurrentDictionary<string, int> requests = new();
        _receiver.Complete = context =>
        {
            if (requests.AddOrUpdate(context.Connection.Id, 1, (_, count) => count + 1) > 1)
                context.Abort();
            return Task.CompletedTask;
        };
        await _receiver.SubscribeAsync(_scenario);
        await _scenario.AddMugsAsync(8);

        await _scenario.StartWebhooksAsync();
        await _scenario.WaitForWebhooksAsync();

        Assert.Contains(2, requests.Values);
        Assert.Equal(Enumerable.Repeat<int?>(204, 8), await _db.WebhookAttempts.Select(attempt => attempt.Status).ToListAsync());
    }

    [Fact]
    public async Task A_refusal_keeps_the_beginning_of_an_endless_answer()
    {
        _receiver.Status = _ => 422;
        _receiver.Complete = async context =>
        {
            await context.Response.WriteAsync("price\r\n\0 is missing ", context.RequestAborted);
            while (!context.RequestAborted.IsCancellationRequested)
                await context.Response.WriteAsync("🏺", context.RequestAborted);
        };
        var webhook = await _receiver.SubscribeAsync(_scenario);
        await _scenario.AddMugsAsync();

        await _scenario.StartWebhooksAsync();

        Assert.Matches("^price is missing (🏺){282}…$", (await WaitForAttemptAsync(webhook)).Answer);
    }

    private async Task<WebhookAttempt> WaitForAttemptAsync(Webhook webhook)
    {
        var attempts = _db.WebhookAttempts.Where(attempt => attempt.WebhookId == webhook.Id);
        return (await Eventually.GetAsync(() => attempts.ToListAsync(), found => found.Count > 0))[0];
    }
}
