using Admin.Importing.Fields;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.ProductViews;

/// <summary>Messages about what a form has saved.</summary>
internal static class ProductNotes
{
    /// <summary>A message travels in a cookie.</summary>
    private const int MaxNamed = 5;
    private const int MaxTitleLength = 60;

    internal static string List(IReadOnlyCollection<string> titles)
    {
        var named = string.Join(", ", titles.Take(MaxNamed).Select(Shorten));
        return titles.Count > MaxNamed ? $"{named} {T("… and {0} more.", Numbers.Format(titles.Count - MaxNamed))}" : named;
    }

    internal static Flash SaleHasEnded(IReadOnlyCollection<string> titles) =>
        Flash.Warn(T("The sale has ended, because the price is no longer below the former price: {0}"), List(titles));

    internal static Flash SaleIsLost(IReadOnlyCollection<string> titles) =>
        Flash.Warn(T("Ending the sale now gives the former price, not the price from before the sale: {0}"), List(titles));

    /// <summary>Names the saved amounts of typed prices such as "19.999", where one digit too many can mean a thousand times as much.</summary>
    internal static void AddPriceGuesses(this PageModel page, IEnumerable<string?> typed, string currency)
    {
        if (Currencies.GetDecimals(currency) != 2)
            return;

        var guesses =
            from text in typed.OfType<string>().Distinct()
            where text.Contains(PriceMarks.UserSeparator)
            let amount = PriceField.Resolve(text, currency)
            where amount != text
            select T("{0}: “{1}” is read as {2}.", ProductField.Price.Label, Shorten(text), amount);
        if (string.Join(' ', guesses.Take(MaxNamed)) is { Length: > 0 } message)
            page.TempData.Add(Flash.Warn(message));
    }

    private static string Shorten(string title) =>
        UnicodeText.Length(title) > MaxTitleLength ? string.Concat(title.EnumerateRunes().Take(MaxTitleLength)) + "…" : title;
}
