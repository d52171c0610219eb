using Main.Api.Catalogue;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>The model of the fragment <c>_Price</c>, which shows the price and the label of a product.</summary>
/// <param name="HasNote">Whether the shop's note follows the price. A list shows it once, with <c>_PriceNote</c>.</param>
internal sealed record PriceTag(Item Item, bool HasNote = false);

internal static class ItemLabels
{
    /// <summary>Returns the word for a product that is reserved or sold; null for an available one.</summary>
    internal static string? FindLabel(this Item item, ShopIdentity shop) =>
        item.Content.Display.GetAvailability() switch
        {
            Availability.Reserved => T("Reserved"),
            Availability.SoldOut => shop.SinglePieces ? T("Sold") : T("Sold out"),
            _ => null,
        };
}
