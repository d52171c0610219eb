using Main.Api.Catalogue.Memory;
using Main.Api.Storefront;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Hosting.Internal;
using Microsoft.Extensions.Options;

namespace ProductPlatform.SystemTests.Shop;

public sealed class PageWarmUpTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task Each_repetition_renders_a_product_and_a_search_whatever_the_title_is()
    {
        await main.AddProductAsync("#1 tea & 100% 🫖🫖🫖🫖🫖🫖🫖🫖?", id: int.MaxValue);
        await using var app = main.Start(main.Admin);

        var firstPages = await CountPagesAsync(app, views: 0);

        Assert.Equal(firstPages + 2 * 3, await CountPagesAsync(app, views: 3));
    }

    private static async Task<int> CountPagesAsync(MainApp app, int views)
    {
        var before = app.Pages.Count;
        using var warmUp = ActivatorUtilities.CreateInstance<PageWarmUp>(
            app.Services,
            Options.Create(new CatalogueOptions { WarmUpViews = views, WarmUpLimit = Timeout.InfiniteTimeSpan }),
            new HostingEnvironment { EnvironmentName = Environments.Production }
        );
        await warmUp.StartAsync(CancellationToken.None);
        await warmUp.ExecuteTask!.WaitAsync(TimeSpan.FromMinutes(3));
        return app.Pages.Count - before;
    }
}
