namespace Admin.Api.Dashboard.Tables;

/// <summary>The column that a list is sorted by: <c>sort=likes</c> in the URL, or <c>sort=-likes</c> if descending.</summary>
internal sealed record SortOrder(string Column, bool IsDescending)
{
    internal const string Name = "sort";

    /// <summary>The order of rows that are equal in this column: <c>sort=-likes,title</c>.</summary>
    internal SortOrder? Then { get; private init; }

    /// <summary>Skips unknown and repeated columns. Returns null if none remains.</summary>
    internal static SortOrder? Parse(string text, IEnumerable<string> columns) =>
        text.Split(',', StringSplitOptions.TrimEntries)
            .Select(key => new SortOrder(key.TrimStart('-'), key.StartsWith('-')))
            .Where(key => columns.Contains(key.Column))
            .DistinctBy(key => key.Column)
            .Reverse()
            .Aggregate((SortOrder?)null, (following, key) => key with { Then = following });

    public override string ToString() => (IsDescending ? "-" : "") + Column + (Then is null ? "" : $",{Then}");
}

/// <summary>The heading of a sortable column, rendered by <c>_Sort</c>.</summary>
internal sealed record SortLink(string Column, string Label, SortOrder? Order)
{
    public bool IsDescendingFirst { get; init; }
    public string? Class { get; init; }

    /// <summary>The value of <c>aria-sort</c>; null for a column that the list isn't sorted by.</summary>
    internal string? State =>
        Order?.Column != Column ? null
        : Order.IsDescending ? "descending"
        : "ascending";

    internal SortOrder Next => new(Column, Order?.Column == Column ? !Order.IsDescending : IsDescendingFirst);
}
