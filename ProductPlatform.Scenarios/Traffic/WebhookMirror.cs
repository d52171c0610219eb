using System.Collections.Concurrent;
using System.Net;
using Admin.Data.Webhooks;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>Keeps a copy of Admin's products by webhooks alone. It fails at random, before or after it has applied an event, and closes connections.</summary>
internal sealed class WebhookMirror(Scenario scenario, int seed)
{
    private const int EventsPerFailure = 50;

    /// <summary>The receiver can be far behind, because each failure delays all later events.</summary>
    private static readonly TimeSpan CatchUpTime = TimeSpan.FromMinutes(5);

    private static readonly Copy Unknown = new(Title: null, Likes: 0);

    private readonly Random _random = new(seed);
    private readonly HashSet<string> _applied = [];
    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<int, Copy> _products = new();
    private bool _isFailing = true;

    internal int Failures { get; private set; }

    internal int ClosedConnections { get; private set; }

    internal async Task SubscribeAsync(WebhookReceiver receiver)
    {
        var webhook = await receiver.SubscribeAsync(scenario);
        receiver.Status = received =>
        {
            received.Verify(webhook.Secret);
            lock (_lock)
                return (int)Receive(received);
        };
        receiver.Complete = context =>
        {
            lock (_lock)
            {
                if (_isFailing && _random.Next(EventsPerFailure) == 0)
                {
                    ClosedConnections++;
                    context.Abort();
                }
            }

            return Task.CompletedTask;
        };
    }

    /// <summary>Ends the failures, waits for the remaining events, and returns the number of products that differ.</summary>
    internal async Task<int> CountDifferencesAsync()
    {
        lock (_lock)
            _isFailing = false;

        var differences = 0;
        var wait = Eventually.IsTrueAsync(
            async () =>
            {
                var admin = await ReadAdminAsync();
                differences = admin
                    .Keys.Union(_products.Keys)
                    .Count(id => admin.GetValueOrDefault(id, Unknown) != _products.GetValueOrDefault(id, Unknown));
                return differences == 0;
            },
            "the receiver has Admin's products",
            CatchUpTime,
            pause: TimeSpan.FromSeconds(1)
        );
        try
        {
            await wait;
            return 0;
        }
        catch (TimeoutException) when (differences > 0)
        {
            return differences;
        }
    }

    private HttpStatusCode Receive(ReceivedWebhook received)
    {
        var fails = _isFailing && _random.Next(EventsPerFailure) == 0;
        if ((!fails || _random.Next(2) == 0) && _applied.Add(received.Id))
            Apply(received);

        Failures += fails ? 1 : 0;
        return fails ? HttpStatusCode.InternalServerError : HttpStatusCode.NoContent;
    }

    /// <summary>A reset has no product. Ignoring it makes the check stricter, because no event expires in a run.</summary>
    private void Apply(ReceivedWebhook received)
    {
        var data = received.Data;
        if ((int?)data["productId"] is not { } id)
            return;

        if (data["product"] is { } product)
            _products[id] = new Copy((string)product["title"]!, (ulong)product["likes"]!);
        else if (received.Type != WebhookTypes.LikesChanged)
            _products.TryRemove(id, out _);
        else
            _products[id] = _products.GetValueOrDefault(id, Unknown) with { Likes = (ulong)data["likes"]! };
    }

    private async Task<Dictionary<int, Copy>> ReadAdminAsync()
    {
        await using var db = scenario.OpenAdmin();
        var announced = await db.ProductHistory.Select(entry => entry.ProductId).ToHashSetAsync();
        return await db
            .Products.AsNoTracking()
            .ToDictionaryAsync(
                product => product.Id,
                product => new Copy(announced.Contains(product.Id) ? product.Title : null, product.Likes)
            );
    }

    /// <param name="Title">Null for the products that <see cref="ForeignProducer"/> writes with SQL. Only their likes have events.</param>
    private sealed record Copy(string? Title, ulong Likes);
}
