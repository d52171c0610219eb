using Main.Api.Catalogue;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront.Branding;

/// <summary>Gives the shop's identity to each page that is rendered.</summary>
internal sealed class IdentityFilter(CurrentShop shop, RequestVersion version) : IAsyncResultFilter
{
    private static readonly TimeSpan MaxErrorDelay = TimeSpan.FromSeconds(1);

    public async Task OnResultExecutionAsync(ResultExecutingContext context, ResultExecutionDelegate next)
    {
        if (context is { Result: PageResult, Controller: PageModel page })
        {
            page.ViewData[nameof(ShopState)] =
                page.Response.StatusCode == StatusCodes.Status200OK ? await shop.GetAsync(version) : await GetForErrorAsync();
        }

        await next();
    }

    /// <summary>An error page must also appear while the database is unavailable.</summary>
    private async Task<ShopState> GetForErrorAsync()
    {
        Task reading = shop.GetIdentityAsync().AsTask();
        await reading.WaitAsync(MaxErrorDelay).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return shop.LastKnown;
    }
}

internal static class IdentityViewExtensions
{
    internal static ShopIdentity Shop(this ViewDataDictionary data) => ((ShopState)data[nameof(ShopState)]!).Identity;

    internal static IReadOnlyList<PageSummary> TextPages(this ViewDataDictionary data) => ((ShopState)data[nameof(ShopState)]!).Pages;
}
