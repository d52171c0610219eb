using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Deals;

internal static class DealOffers
{
    /// <summary>
    /// Adds the next step to the message about a product that was just reserved or sold. If it had this state before with other values, the
    /// user may be correcting a wrong tap, so the message offers those.
    /// </summary>
    internal static async Task<Flash> OfferNoteAsync(this PageModel page, AdminDbContext db, Flash flash, int id, string? list)
    {
        var shop = await page.HttpContext.ReadShopAsync();
        var product = await db.Products.AsNoTracking().SingleAsync(row => row.Id == id);
        var state = product.Content.Display.GetAvailability();
        if (!state.HasDeal(shop))
            return flash;

        var history = db.ProductHistory.AsNoTracking().Where(entry => entry.ProductId == id && entry.Version < product.Version);
        var earlier = await history
            .Where(entry => product.SoldOut ? entry.SoldOut : entry.Reserved && !entry.SoldOut)
            .OrderByDescending(entry => entry.Version)
            .FirstOrDefaultAsync();
        if (earlier is not null && Differs(earlier, product, shop))
        {
            var text = T("Use the earlier values: {0}", DealTexts.Describe(earlier.Deal, state, shop));
            return flash with { Next = new FlashLink(text, NoteModel.GetAddress(page.Url, id, list, earlier.Version)) };
        }

        var label = await db.ReadNoteAsync(id, CancellationToken.None) is null ? T("Add a note") : T("Change the note");
        return flash with { Next = new FlashLink(label, NoteModel.GetAddress(page.Url, id, list)) };
    }

    /// <summary>Whether a version has the product's availability, but another day or price.</summary>
    internal static bool Differs(ProductRevision version, Product product, ShopIdentity shop) =>
        product.Content.Display.GetAvailability() is var state
        && version.Content.Display.GetAvailability() == state
        && version.Deal != Deal.None
        && DealTexts.Describe(version.Deal, state, shop) != DealTexts.Describe(product.Deal, state, shop);
}
