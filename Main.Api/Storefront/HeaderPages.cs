using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>The text pages in the header. A wide screen shows the first ones in a row, and a menu has all of them.</summary>
internal sealed record HeaderPages(IReadOnlyList<PageSummary> All, IReadOnlyList<PageSummary> InRow)
{
    // In characters. The server estimates the widths, so that the header needs no script and doesn't move.
    private const int RowWidth = 54;
    private const int Gap = 3;

    internal bool FitsInRow => InRow.Count == All.Count;

    internal static HeaderPages From(IEnumerable<PageSummary> pages)
    {
        var all = pages.Where(page => !page.IsFooterOnly).ToList();
        var width = 0;
        return new HeaderPages(all, [.. all.TakeWhile(page => (width += page.Title.Length + Gap) <= RowWidth)]);
    }
}
