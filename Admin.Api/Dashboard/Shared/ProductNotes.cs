using Admin.Api.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shared;

/// <summary>Messages that name products.</summary>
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

    internal static Flash WereLeft(IReadOnlyCollection<string> titles) =>
        Flash.Warn(T("Not saved, because the same field was changed meanwhile: {0}"), List(titles));

    private static string Shorten(string title) =>
        UnicodeText.Length(title) > MaxTitleLength ? string.Concat(title.EnumerateRunes().Take(MaxTitleLength)) + "…" : title;
}
