using System.Net;
using System.Text.Json.Nodes;
using ProductPlatform.TestEnvironment;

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

    public Uri Address { get; private set; } = TestNetwork.Shop;

    public Uri Dashboard { get; private set; } = TestNetwork.Dashboard;

    public int ProductId => product.Id;

    public int Products { get; set; } = 1;

    public int Likes { get; set; } = likes;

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
            Assert.Equal($"https://{host}/a?b=c", redirect.Headers.Location?.OriginalString);
        }
    }

    /// <summary>Waits until an address redirects. Caddy gets the certificate of a further name in the background.</summary>
    public static async Task AssertRedirectAsync(string address, string target)
    {
        using var client = new Visitor(new Uri(address));
        Assert.Equal(target, await Eventually.GetAsync(FindTargetAsync, found => found is not null));

        async Task<string?> FindTargetAsync()
        {
            try
            {
                using var response = await client.GetAsync(address);
                return response.Headers.Location?.OriginalString ?? $"status {response.StatusCode}";
            }
            catch (HttpRequestException exception) when (exception.HttpRequestError == HttpRequestError.SecureConnectionError)
            {
                return null;
            }
        }
    }

    /// <summary>Expects the shop and its photo at another name.</summary>
    public void MoveTo(string host)
    {
        Address = new Uri($"https://{host}");
        Dashboard = new Uri($"https://admin.{host}");
        product = product with { Image = new Uri(Address, new Uri(product.Image).AbsolutePath).ToString() };
    }

    public async Task<Visitor> SignInAsync(string name = "admin")
    {
        var staff = new Visitor(Dashboard);
        Assert.Equal("/admin", await staff.SignInAsync(name, Owner.Password));
        return staff;
    }

    public async Task AddProductAsync()
    {
        using var staff = await SignInAsync();
        Assert.Equal(
            302,
            await staff.PostStatusAsync("/admin/products/add", ("title", $"Bowl {++Products}"), ("image", "/pictures/mug.svg"))
        );
    }

    /// <summary>Reads pages, each of which must have status 200.</summary>
    public async Task BrowseAsync(Task until)
    {
        using var visitor = new Visitor(Address);
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(200));
        while (!until.IsCompleted && await timer.WaitForNextTickAsync())
            await visitor.ReadAsync($"/products/{product.Id}");
    }

    public async Task LikeAsync(int visitors = 1)
    {
        await product.LikeAsync(Address, visitors);
        Likes += visitors;
    }

    public async Task LikeByOldRouteAsync()
    {
        using var client = new Visitor(Address);
        using var response = await client.Http.PostAsync($"/flask/api/products/{product.Id}/like", content: null);
        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Likes++;
    }

    /// <summary>Waits until the server says that all is well, and then finds every product, the photo and every like.</summary>
    public async Task AssertWholeAsync(TestHost host)
    {
        await host.WaitUntilAsync("productplatform status");
        await AssertFoundAsync();
    }

    public async Task AssertFoundAsync()
    {
        await product.AssertFoundAsync(Dashboard, Address, Likes);
        Assert.Equal(Products, await CountAsync(Dashboard, "/api/products"));
        Assert.Equal(Products, await Eventually.GetAsync(() => CountAsync(Address, "/flask/api/products"), count => count == Products));
    }

    private static async Task<int> CountAsync(Uri service, string path)
    {
        using var client = new Visitor(service);
        return (await client.Http.GetFromJsonAsync<JsonArray>(path))!.Count;
    }
}
