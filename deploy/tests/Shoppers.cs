using System.Net;
using System.Net.Sockets;

namespace ProductPlatform.ContainerTests;

/// <summary>Creates products and likes them until it is stopped. Failed requests are ignored.</summary>
internal sealed class Shoppers : IAsyncDisposable
{
    private const int Products = 10;
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);
    private readonly ComposePlatform _platform;
    private readonly IReadOnlyList<int> _products;
    private readonly CancellationTokenSource _stop = new();
    private readonly Dictionary<int, int> _accepted;
    private readonly Task _work;
    private int _total;

    private Shoppers(ComposePlatform platform, IReadOnlyList<int> products)
    {
        (_platform, _products) = (platform, products);
        _accepted = products.ToDictionary(product => product, _ => 0);
        _work = LikeAsync();
    }

    internal static async Task<Shoppers> StartAsync(ComposePlatform platform)
    {
        var products = new List<int>();
        for (var number = 0; number < Products; number++)
            products.Add(await platform.CreateProductAsync($"Kettle {number}"));
        foreach (var product in products)
            await Eventually.IsTrueAsync(() => platform.IsInShopAsync(product), $"product {product} is in the shop");
        return new Shoppers(platform, products);
    }

    /// <summary>Waits until this number of additional likes is accepted.</summary>
    internal async Task WaitForLikesAsync(int more)
    {
        var wanted = Volatile.Read(ref _total) + more;
        await Eventually.IsTrueAsync(() => Task.FromResult(Volatile.Read(ref _total) >= wanted), $"{more} likes are accepted");
    }

    /// <summary>Stops sending likes.</summary>
    /// <returns>The number of accepted likes by product.</returns>
    internal async Task<IReadOnlyDictionary<int, int>> StopAsync()
    {
        await _stop.CancelAsync();
        await _work;
        return _accepted;
    }

    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        _stop.Dispose();
    }

    private async Task LikeAsync()
    {
        for (var next = 0; !_stop.IsCancellationRequested; next++)
        {
            var product = _products[next % _products.Count];
            try
            {
                using var answer = await _platform.LikeAsync(product);
                if (answer.StatusCode == HttpStatusCode.OK)
                {
                    _accepted[product]++;
                    Interlocked.Increment(ref _total);
                }
            }
            catch (Exception exception) when (exception is HttpRequestException or SocketException or TaskCanceledException)
            {
                // The service is restarting.
            }

            // Limits the rate of the likes.
            await Task.Delay(Pause);
        }
    }
}
