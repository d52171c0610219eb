using System.Collections.Concurrent;
using System.Net;
using System.Text.Json.Nodes;
using Admin.Data.Webhooks;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using StandardWebhooks;

namespace ProductPlatform.TestEnvironment;

internal sealed record ReceivedWebhook(string Body, IHeaderDictionary Headers)
{
    internal string Id => Headers["webhook-id"].ToString();

    internal string Type => (string)JsonNode.Parse(Body)!["type"]!;

    internal JsonNode Data => JsonNode.Parse(Body)!["data"]!;

    /// <summary>Throws unless an independent library accepts the signature. It rejects those that are older than five minutes.</summary>
    internal void Verify(string secret) => new StandardWebhook(secret).Verify(Body, Headers);
}

/// <summary>Receives webhooks on loopback, and keeps all attempts in their order.</summary>
internal sealed class WebhookReceiver : IAsyncDisposable
{
    internal const string Host = "127.0.0.1";

    private readonly WebApplication _app;

    private WebhookReceiver(IPAddress address)
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(address, 0));
        _app = builder.Build();
        _app.Run(ReceiveAsync);
    }

    internal string Url => _app.Urls.Single() + "/hooks";

    internal ConcurrentQueue<ReceivedWebhook> Attempts { get; } = new();

    internal Func<ReceivedWebhook, int> Status { get; set; } = _ => StatusCodes.Status204NoContent;

    /// <summary>Adds headers, a body or a delay to an answer.</summary>
    internal Func<HttpContext, Task> Complete { get; set; } = _ => Task.CompletedTask;

    internal static async Task<WebhookReceiver> StartAsync(IPAddress? address = null)
    {
        var receiver = new WebhookReceiver(address ?? IPAddress.Parse(Host));
        await receiver._app.StartAsync();
        return receiver;
    }

    /// <param name="events">None for all events.</param>
    internal async Task<Webhook> SubscribeAsync(Scenario scenario, params string[] events)
    {
        await using var db = scenario.OpenAdmin();
        var types = events.Length == 0 ? WebhookTypes.Optional : events;
        return await new WebhookStore(db, TimeProvider.System).AddAsync(Url, types, _ => { }, CancellationToken.None);
    }

    internal async Task<ReceivedWebhook[]> WaitForAsync(int attempts)
    {
        await Eventually.GetAsync(() => Task.FromResult(Attempts.Count), count => count >= attempts);
        return Attempts.ToArray();
    }

    public ValueTask DisposeAsync() => _app.DisposeAsync();

    private async Task ReceiveAsync(HttpContext context)
    {
        using var reader = new StreamReader(context.Request.Body);
        var headers = new HeaderDictionary(context.Request.Headers.ToDictionary(StringComparer.OrdinalIgnoreCase));
        var received = new ReceivedWebhook(await reader.ReadToEndAsync(context.RequestAborted), headers);
        context.Response.StatusCode = Status(received);
        Attempts.Enqueue(received);
        await Complete(context);
    }
}
