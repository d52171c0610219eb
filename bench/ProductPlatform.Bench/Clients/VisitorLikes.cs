using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;

namespace ProductPlatform.Bench.Clients;

/// <summary>Likes products as the shop's script does.</summary>
internal static class VisitorLikes
{
    /// <summary>More than the platform can store on one processor.</summary>
    private const int LikesPerProcessorSecond = 5000;

    internal static HttpClient CreateClient(Platform platform) =>
        new(new SocketsHttpHandler { UseCookies = false, MaxConnectionsPerServer = BenchOptions.Connections })
        {
            BaseAddress = platform.MainApi.Address,
        };

    /// <summary>Sends a request that must succeed, and returns the cookie that it sets.</summary>
    internal static async Task<string> SendAsync(HttpClient shop, WrkRequest request)
    {
        using var message = new HttpRequestMessage(HttpMethod.Parse(request.Method), request.Path);
        message.Headers.TryAddWithoutValidation("Cookie", request.Cookie);
        using var response = await shop.SendAsync(message);
        return response.EnsureSuccessStatusCode().Headers.GetValues("Set-Cookie").Single().Split(';')[0];
    }

    /// <summary>Creates visitors, and returns at least this number of likes that they haven't given yet.</summary>
    private static async Task<List<WrkRequest>> PrepareAsync(Platform platform, int likes)
    {
        using var shop = CreateClient(platform);
        var products = Enumerable.Range(2, platform.Products - 1).ToList();
        var cookies = await Task.WhenAll(
            Enumerable.Range(0, likes / products.Count + 1).Select(_ => SendAsync(shop, new WrkRequest("/products/1/like", "POST")))
        );
        return
        [
            .. cookies
                .SelectMany(cookie => products.Select(product => new WrkRequest($"/products/{product}/like", "POST", Cookie: cookie)))
                .Shuffle(),
        ];
    }

    /// <summary>Sends likes as fast as possible. A repeated like also gets status 200, so only stored likes count.</summary>
    internal static async Task<Sample> RunAsync(Platform platform, TimeSpan time)
    {
        var requests = await PrepareAsync(platform, (int)(time.TotalSeconds * Environment.ProcessorCount * LikesPerProcessorSecond));
        var load = new Wrk(platform.MainApi.Address, requests)
        {
            IsOrdered = true,
            Headers = new Dictionary<string, string>
            {
                ["Accept"] = "application/json",
                ["Accept-Language"] = "en-US,en;q=0.9",
                ["Sec-Fetch-Site"] = "same-origin",
                ["Content-Length"] = "0",
            },
        };

        var before = await CountAsync(platform);
        var sample = await load.RunAsync(time);
        return sample with { Operations = Math.Min(sample.Operations, await CountAsync(platform) - before) };
    }

    private static async Task<long> CountAsync(Platform platform)
    {
        await using var connection = await Platform.OpenAsync(platform.Scenario.MainDatabase);
        return await Platform.ReadAsync(connection, "SELECT CAST(SUM(likes) AS SIGNED) FROM product");
    }
}
