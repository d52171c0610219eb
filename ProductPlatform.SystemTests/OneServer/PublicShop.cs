using System.Net;
using System.Net.Http.Json;
using System.Text.Json.Nodes;
using ProductPlatform.Testing;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>What the internet must find in the shop, whatever has happened to its server.</summary>
internal sealed class PublicShop(ShownProduct product, int likes = 0)
{
    private static readonly string[] PrivatePaths =
    [
        "/metrics",
        "/METRICS/",
        "//metrics",
        "/%6Detrics",
        "/x/../metrics",
        "/x%2Fy/../metrics",
        "/x%2Fy/%2e%2e/metrics",
        "/health",
        "/internal/users",
    ];

    public int Products { get; set; } = 1;

    public int Likes { get; private set; } = likes;

    /// <summary>Asserts that the web server refuses the routes for operators, which the services serve to anybody.</summary>
    public static async Task AssertPrivateRoutesAreClosedAsync()
    {
        using var client = new HttpClient();
        foreach (var host in (string[])[TestNetwork.ShopHost, TestNetwork.AdminHost])
        {
            foreach (var path in PrivatePaths)
            {
                var address = new Uri(
                    $"https://{host}{path}",
                    new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true }
                );
                using var response = await client.GetAsync(address);
                Assert.True(
                    response.StatusCode is HttpStatusCode.NotFound or HttpStatusCode.BadRequest,
                    $"{address}: {response.StatusCode}"
                );
            }

            using var plain = new Visitor(new Uri($"http://{host}"));
            using var redirect = await plain.GetAsync("/a?b=c");
            Assert.Equal($"https://{host}/a?b=c", redirect.Headers.Location?.ToString());
        }
    }

    public async Task LikeAsync(int visitors = 1)
    {
        await product.LikeAsync(TestNetwork.Shop, visitors);
        Likes += visitors;
    }

    public async Task LikeByOldRouteAsync()
    {
        using var client = new Visitor(TestNetwork.Shop);
        using var response = await client.Http.PostAsync($"/flask/api/products/{product.Id}/like", content: null);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Likes++;
    }

    /// <summary>Waits until the server says that all is well, and then finds every product, the photo and every like.</summary>
    public async Task AssertWholeAsync(TestHost host)
    {
        await host.WaitUntilAsync("productplatform status");
        await product.AssertFoundAsync(TestNetwork.Dashboard, TestNetwork.Shop, Likes);
        Assert.Equal(Products, await CountAsync(TestNetwork.Dashboard, "/api/products"));
        Assert.Equal(
            Products,
            await Eventually.GetAsync(() => CountAsync(TestNetwork.Shop, "/flask/api/products"), count => count == Products)
        );
    }

    private static async Task<int> CountAsync(Uri service, string path)
    {
        using var client = new Visitor(service);
        return (await client.Http.GetFromJsonAsync<JsonArray>(path))!.Count;
    }
}
