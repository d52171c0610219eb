using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>Visitors of the shop who like and unlike products through random replicas, and remember what the shop has confirmed.</summary>
/// <param name="products">Returns the products to choose from. Other clients like, change and delete them meanwhile.</param>
internal sealed class Visitors(Func<ICollection<int>> products, ChaosOptions options)
{
    private const int Count = 4;

    /// <summary>Whether a visitor likes a product; null after a request with an unknown result, which can still take effect.</summary>
    private readonly ConcurrentDictionary<(Guid Visitor, int Product), bool?> _hearts = new();
    private int _likes;
    private int _removals;
    private int _failures;

    /// <summary>The number of requests without an answer or with an error.</summary>
    internal int Failures => _failures;

    /// <summary>Whether the shop has confirmed a like. Otherwise no heart can be wrong.</summary>
    internal bool HaveLiked => _likes > 0;

    internal IReadOnlyDictionary<string, int> Counts =>
        new Dictionary<string, int> { ["likes of visitors accepted"] = _likes, ["removals of visitors accepted"] = _removals };

    internal Task RunAsync(Fleet fleet, CancellationToken stopping) => RunAsync([.. fleet.MainApi.Select(api => api.Address)], stopping);

    internal Task RunAsync(IReadOnlyList<Uri> shops, CancellationToken stopping) =>
        Task.WhenAll(Enumerable.Range(0, Count).Select(number => VisitAsync(shops, options.RandomFor($"visitor {number}"), stopping)));

    /// <summary>Counts the hearts whose stored state isn't the last one that the shop has confirmed.</summary>
    internal async Task<int> CountWrongAsync(MainDbContext db)
    {
        var likes = await db.Likes.AsNoTracking().Where(like => like.VisitorId != null).ToListAsync();
        var stored = likes.Select(like => (like.VisitorId!.Value, like.ProductId)).ToHashSet();
        return _hearts.Count(heart => heart.Value is { } isLiked && isLiked != stored.Contains(heart.Key));
    }

    private async Task VisitAsync(IReadOnlyList<Uri> shops, Random random, CancellationToken stopping)
    {
        var cookies = new CookieContainer();
        using var http = new HttpClient(new SocketsHttpHandler { CookieContainer = cookies }) { Timeout = options.RequestTimeout };
        var product = 0;
        while (!stopping.IsCancellationRequested)
        {
            await Task.Delay(options.ClientPause + TimeSpan.FromMilliseconds(random.Next(40)), CancellationToken.None);

            // Often stay with a product, so that a removal closely follows its like and can overtake it.
            if (random.Next(2) == 0 && products() is { Count: > 0 } known)
                product = known.ElementAt(random.Next(known.Count));

            var shop = shops[random.Next(shops.Count)];
            var isLike = random.Next(5) < 3;
            var answer = await SendAsync(http, new Uri(shop, $"/products/{product}/{(isLike ? "like" : "unlike")}"));
            if (answer is { Kind: "bad" } || cookies.GetAllCookies() is not [var cookie, ..])
                continue;

            var visitor = new Guid(SHA256.HashData(Encoding.UTF8.GetBytes(cookie.Value)).AsSpan(..16));
            if (_hearts.GetValueOrDefault((visitor, product), false) is not { } wasLiked)
                continue;

            _hearts[(visitor, product)] = answer?.Liked;
            if (answer is not null && answer.Liked != wasLiked)
                Interlocked.Increment(ref isLike ? ref _likes : ref _removals);
        }
    }

    /// <returns>Null if the result is unknown.</returns>
    private async Task<Answer?> SendAsync(HttpClient http, Uri address)
    {
        var started = Stopwatch.GetTimestamp();
        try
        {
            // HttpClient would repeat a request without content when its connection breaks.
            using var response = await http.PostAsJsonAsync(address, 0);
            return await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Answer>();
        }
        catch (Exception failure) when (failure is HttpRequestException or SocketException or TaskCanceledException or JsonException)
        {
            Interlocked.Increment(ref _failures);
            var time = Report.Seconds(Stopwatch.GetElapsedTime(started));
            options.OnFailure?.Invoke($"heart, POST {address}, after {time}: {failure.Message} {failure.InnerException?.Message}");
            return null;
        }
    }

    private sealed record Answer(string Kind, bool Liked);
}
