using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.ProductViews;

/// <summary>Describes reservations and sales. Their days are those of the shop's time zone.</summary>
internal static class DealTexts
{
    private const int MaxNoteLength = 160;

    /// <summary>A product that is sold out, unlike a single piece, has no one buyer and no one price.</summary>
    internal static bool HasDeal(this Availability state, ShopIdentity shop) =>
        state == Availability.Reserved || (state == Availability.SoldOut && shop.SinglePieces);

    /// <summary>Returns how long a product has been reserved, or when it was sold, with the price; null if there is nothing to say.</summary>
    internal static string? DescribeNow(Product product, ShopIdentity shop, DateTime now)
    {
        var calendar = ShopCalendar.For(shop);
        if (product.SoldOut || product.Deal.ReservedAt is not { } start)
            return Describe(product.Deal, product.Content.Display.GetAvailability(), shop);

        var days = calendar.GetDay(now).DayNumber - calendar.GetDay(start).DayNumber;
        return AddPrice(
            days < 1 ? T("Reserved today") : Counted(days, "Reserved for {0} day", "Reserved for {0} days"),
            product.Deal,
            shop
        );
    }

    /// <summary>Returns the date and the price; null if there is nothing to say.</summary>
    internal static string? Describe(Deal deal, Availability state, ShopIdentity shop)
    {
        var day = deal.GetStart(state) is { } start ? Times.Date(ZoneTime.ToLocal(start, ShopCalendar.For(shop).Zone)) : null;
        return state switch
        {
            Availability.Reserved => AddPrice(day is null ? T("Reserved, date unknown") : T("Reserved on {0}", day), deal, shop),
            Availability.SoldOut when shop.SinglePieces => AddPrice(
                day is null ? T("Sold, date unknown") : T("Sold on {0}", day),
                deal,
                shop
            ),
            _ => null,
        };
    }

    internal static string GetFirstLine(string note) =>
        note.Split('\n', 2) is [var first, _] ? Excerpt.From(first, MaxNoteLength) + " …" : Excerpt.From(note, MaxNoteLength);

    /// <summary>Returns the sentence to append if a change takes pieces out of the sums of sales; otherwise an empty text.</summary>
    internal static string DescribeLostSales(int pieces, ShopIdentity shop) =>
        pieces > 0 && shop.SinglePieces
            ? " " + Counted(pieces, "{0} piece no longer counts in your sales.", "{0} pieces no longer count in your sales.")
            : "";

    private static string AddPrice(string text, Deal deal, ShopIdentity shop) =>
        shop.SinglePieces && deal.Price is { } price ? $"{text} · {Currencies.Format(price, shop.Currency)}" : text;
}
