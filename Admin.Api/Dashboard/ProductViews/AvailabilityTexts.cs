using Admin.Data.Shop;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.ProductViews;

/// <summary>A product in a list.</summary>
/// <param name="CanChange">Whether the row has the control of its availability, which replaces the badge.</param>
internal sealed record ListedProduct(Product Product, ShopIdentity Shop, bool CanChange)
{
    public string? Note { get; init; }

    /// <summary>The URL of the form for the private values; null if the user can't change them.</summary>
    public string? NoteUrl { get; init; }
}

internal static class AvailabilityTexts
{
    internal static string GetLabel(this Availability state, ShopIdentity shop) =>
        state switch
        {
            Availability.Available => T("Available"),
            Availability.Reserved => T("Reserved"),
            _ => shop.SinglePieces ? T("Sold") : T("Sold out"),
        };

    /// <summary>Formats a value with the shop's word for a sold product.</summary>
    internal static string Format(this ProductValue value, ProductContent content, ShopIdentity shop) =>
        value == ProductValue.State ? content.Display.GetAvailability().GetLabel(shop) : value.Format(content);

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
