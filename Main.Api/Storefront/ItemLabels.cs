using Main.Api.Catalogue;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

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
