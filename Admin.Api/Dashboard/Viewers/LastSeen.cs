using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Viewers;

/// <summary>Remembers what the frame of all pages shows, so that the frame also works while the database or the broker is unavailable.</summary>
internal sealed class LastSeen
{
    /// <summary>The key of the shop's name in the view data.</summary>
    internal const string NameKey = "ShopName";

    private ShopIdentity _shop = ShopIdentity.Default;

    /// <summary>Whether the overview's last count found no dead letters. Counting is too slow for every page.</summary>
    internal bool HasNoDeadLetters { get; set; }

    /// <summary>Reads the shop once per request, and keeps it among the request's features. Error pages get the remembered one.</summary>
    internal async Task<ShopIdentity> GetShopAsync(HttpContext context)
    {
        if (context.Features.Get<ShopIdentity>() is { } known)
            return known;

        var shop = context.Response.StatusCode == StatusCodes.Status200OK ? await ReadShopAsync(context) : _shop;
        context.Features.Set(shop);
        return shop;
    }

    internal async Task<string> GetShopNameAsync(HttpContext context) => (await GetShopAsync(context)).Name;

    private async Task<ShopIdentity> ReadShopAsync(HttpContext context)
    {
        try
        {
            return _shop = await context.RequestServices.GetRequiredService<ShopStore>().ReadAsync(context.RequestAborted);
        }
        catch (Exception exception) when (DatabaseFailure.IsUnavailable(exception))
        {
            // The sign-in page needs the database for nothing else.
            return _shop;
        }
    }
}
