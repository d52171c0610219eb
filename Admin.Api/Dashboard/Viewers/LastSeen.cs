using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Viewers;

/// <summary>Remembers what the frame of all pages shows, so that the frame also works while the database or the broker is unavailable.</summary>
internal sealed class LastSeen
{
    /// <summary>The key of the shop's name in the view data.</summary>
    internal const string NameKey = "ShopName";

    private string _shopName = ShopIdentity.Default.Name;

    /// <summary>Whether the overview's last count found no dead letters. Counting is too slow for every page.</summary>
    internal bool HasNoDeadLetters { get; set; }

    /// <summary>Reads the name again for an ordinary view. Error pages and the answers to forms get the remembered one.</summary>
    internal async Task<string> GetShopNameAsync(HttpContext context)
    {
        if (HttpMethods.IsGet(context.Request.Method) && context.Response.StatusCode == StatusCodes.Status200OK)
            _shopName = (await context.RequestServices.GetRequiredService<ShopStore>().ReadAsync(context.RequestAborted)).Name;
        return _shopName;
    }
}
