using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.ProductViews;

/// <summary>A product in a list.</summary>
/// <param name="CanChange">Whether the row has the control of its availability, which replaces the badge.</param>
internal sealed record ListedProduct(Product Product, ShopIdentity Shop, bool CanChange);

internal static class AvailabilityTexts
{
    internal static string GetLabel(this Availability state, ShopIdentity shop) =>
        state switch
        {
            Availability.Available => T("Available"),
            Availability.Reserved => T("Reserved"),
            _ => shop.SinglePieces ? T("Sold") : T("Sold out"),
        };

    /// <summary>Returns the settings that decide the labels. A page with many rows reads them once.</summary>
    internal static async Task<ShopIdentity> ReadShopAsync(this HttpContext context) =>
        (ShopIdentity)(
            context.Items[typeof(ShopIdentity)] ??= await context
                .RequestServices.GetRequiredService<ShopStore>()
                .ReadAsync(context.RequestAborted)
        );

    internal static Availability? Parse(string? name) =>
        Enum.GetValues<Availability>().Where(state => state.GetName() == name).Cast<Availability?>().FirstOrDefault();

    /// <summary>Returns the name in the fields, classes and IDs of a page.</summary>
    internal static string GetName(this Availability state) =>
        state switch
        {
            Availability.Available => "available",
            Availability.Reserved => "reserved",
            _ => "sold-out",
        };
}
