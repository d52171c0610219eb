using System.Diagnostics;
using Main.Api.Storefront.Caching;
using Microsoft.AspNetCore.Routing;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebServers;

/// <summary>Tests that a product leaves the caches of the manual while visitors keep asking for it.</summary>
public sealed class RemovedProductTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    private const string OldList = "/flask/api/products";
    private const int VisitorsPerAddress = 4;
    private static readonly TimeSpan Promised = TimeSpan.FromSeconds(3);

    private readonly string _word = $"{Guid.NewGuid():N}";

    [Theory]
    [InlineData(FrontServer.BothHosts)]
    [InlineData(FrontServer.ShopCache)]
    [InlineData(FrontServer.Varnish)]
    public async Task A_hidden_and_a_deleted_product_are_gone_from_every_shared_route_after_three_seconds(string kind)
    {
        // A value that repeats is among the filters.
        var attributes = new Dictionary<string, string[]> { ["Maker"] = [_word] };
        var hidden = await apis.CreateAsync(
            new
            {
                title = $"Hidden {_word}",
                category = _word,
                attributes,
            }
        );
        var deleted = await apis.CreateAsync(
            new
            {
                title = $"Deleted {_word}",
                category = _word,
                attributes,
            }
        );
        await apis.WaitForShopAsync();
        await using var app = MainApp.Start(
            apis.Scenario.MainDatabase,
            apis.Scenario.Broker,
            apis.Admin.BaseAddress!,
            ("PageCache:Megabytes", "1")
        );
        await using var cache = await FrontServer.StartAsync(kind, app.ClientOptions.BaseAddress);
        using var visitor = cache.CreateVisitor();
        visitor.Http.DefaultRequestHeaders.Add("Accept", "text/html");
        string[] addresses = [OldList, .. GetSharedAddresses(app, hidden, deleted)];
        Assert.Equal(addresses, await FindShowingAsync(visitor, addresses));

        await apis.Admin.ExpectAsync(200, "PATCH", $"/api/v2/products/{hidden}", """{"visible":false}""");
        await apis.Admin.ExpectAsync(204, "DELETE", $"/api/v2/products/{deleted}");
        await using var db = apis.Scenario.OpenMain();
        await Eventually.IsTrueAsync(
            async () =>
            {
                await FindShowingAsync(visitor, addresses);
                return !await db.Products.AnyAsync(product => product.Category == _word && product.DeletedAt == null);
            },
            "Main's database has both changes"
        );

        // The time counts until a request starts, so a slow machine can't fail the test.
        var sinceChange = Stopwatch.StartNew();
        while (sinceChange.Elapsed <= Promised)
            Assert.DoesNotContain(OldList, await FindShowingAsync(visitor, addresses));
        for (var round = 0; round < 5; round++)
            Assert.Empty(await FindShowingAsync(visitor, addresses));
    }

    private static IEnumerable<string> GetSharedAddresses(MainApp app, params int[] products) =>
        (
            from endpoint in app.Services.GetRequiredService<EndpointDataSource>().Endpoints.OfType<RouteEndpoint>()
            where endpoint.Metadata.GetMetadata<SharedResponseAttribute>() is not null
            // Text pages show no products.
            where !endpoint.RoutePattern.RawText!.Contains("pages", StringComparison.Ordinal)
            from product in products
            select Routes.GetAddress(endpoint, product)
        ).Distinct();

    /// <summary>Sends overlapping requests, and returns the addresses at which a response had one of the products.</summary>
    private async Task<IEnumerable<string>> FindShowingAsync(Visitor visitor, string[] addresses)
    {
        var views = await Task.WhenAll(
            from address in addresses
            from _ in Enumerable.Range(0, VisitorsPerAddress)
            select ViewAsync(address)
        );
        return views.Where(view => view.IsShown).Select(view => view.Address).Distinct();

        async Task<(string Address, bool IsShown)> ViewAsync(string address)
        {
            using var response = await visitor.GetAsync(address);
            Assert.True((int)response.StatusCode is 200 or 404, $"{address}: {response.StatusCode}");
            return (address, (await response.Content.ReadAsStringAsync()).Contains(_word, StringComparison.Ordinal));
        }
    }
}
