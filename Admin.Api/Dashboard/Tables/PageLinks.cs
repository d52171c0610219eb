using Admin.Languages;

namespace Admin.Api.Dashboard.Tables;

/// <summary>The links to the pages of a list, rendered by <c>_Pages</c>. The query parameter <c>page</c> has the page number.</summary>
internal sealed record PageLinks(int Current, int Size, int Total, string Text)
{
    internal const string Key = "page";
    private const int Near = 2;

    /// <summary>A list with up to this many rows has a link that shows all of them on one page; 0 for no link.</summary>
    public int AllUpTo { get; init; }

    internal const string AllPages = "all";

    internal bool CanShowAll => Last > 1 && Total <= AllUpTo;

    /// <summary>Whether this page shows all rows because the user asked for it.</summary>
    internal bool ShowsAll => Size == AllUpTo;

    internal int RowsBefore => (Current - 1) * Size;

    internal int Last => CountPages(Total, Size);

    /// <summary>Creates the links for the page number in the query string. After the last page, it is the last page.</summary>
    internal static PageLinks Create(IQueryCollection query, int size, int total, string text) =>
        new(Math.Min(Numbers.ParsePositive(query.Raw(Key)) ?? 1, CountPages(total, size)), size, total, text);

    internal IQueryable<T> TakePage<T>(IQueryable<T> rows) => rows.Skip(RowsBefore).Take(Size);

    private static int CountPages(int rows, int size) => Math.Max(1, (rows + size - 1) / size);

    /// <summary>The pages that get a link: the first, the last and those near the current one. Null represents omitted pages.</summary>
    internal IEnumerable<int?> Shown()
    {
        var before = 0;
        int[] shown = [1, .. Enumerable.Range(Current - Near, 2 * Near + 1), Last];
        foreach (var page in shown.Where(page => page >= 1 && page <= Last).Distinct())
        {
            if (page > before + 1)
                yield return null;
            yield return before = page;
        }
    }
}
