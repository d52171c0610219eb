using Main.Api.Catalogue;
using Main.Api.Languages;
using Microsoft.AspNetCore.Mvc.Filters;
using Microsoft.AspNetCore.Mvc.ViewFeatures;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront.Branding;

/// <summary>Gives the shop's identity and a language to each page that is rendered.</summary>
internal sealed class IdentityFilter(CurrentShop shop, CatalogueReader catalogue) : IAsyncResourceFilter, IAsyncResultFilter
{
    private static readonly TimeSpan MaxErrorDelay = TimeSpan.FromSeconds(1);

    private ShopIdentity? _known;

    /// <summary>Handlers need a language too, but the current identity is read after them, because a redirect may need none.</summary>
    public Task OnResourceExecutionAsync(ResourceExecutingContext context, ResourceExecutionDelegate next)
    {
        _known = shop.LastKnown.Identity;
        PageLanguage.Apply(context.HttpContext, _known);
        return next();
    }

    public async Task OnResultExecutionAsync(ResultExecutingContext context, ResultExecutionDelegate next)
    {
        if (context is { Result: PageResult, Controller: PageModel page })
        {
            var state =
                page.Response.StatusCode == StatusCodes.Status200OK
                    ? (await catalogue.GetAsync(context.HttpContext)).Shop
                    : await GetForErrorAsync();
            page.ViewData[nameof(ShopState)] = state;
            if (!ReferenceEquals(state.Identity, _known))
                PageLanguage.Apply(context.HttpContext, state.Identity);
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

    /// <summary>Returns the attribute <c>lang</c> of the owner's texts; null if they have that of the page, or an unknown one.</summary>
    internal static string? TextLanguage(this ViewDataDictionary data) =>
        data.Shop().Language is { } code && code != CultureInfo.CurrentUICulture.Name ? code : null;

    internal static IReadOnlyList<PageSummary> TextPages(this ViewDataDictionary data) => ((ShopState)data[nameof(ShopState)]!).Pages;
}
