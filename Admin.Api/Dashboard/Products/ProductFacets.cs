namespace Admin.Api.Dashboard.Products;

/// <summary>The number of products for each choice of a filter, with the current search and choice of the other filter.</summary>
internal sealed record ProductFacets(int Total, IReadOnlyDictionary<string, int> Likes, IReadOnlyDictionary<string, int> Updated)
{
    /// <summary>With more products, counting would take longer than reading the list.</summary>
    internal const int MaxRows = 20_000;

    /// <summary>Counts with one query. Returns null if the search finds more than <see cref="MaxRows"/> products.</summary>
    internal static async Task<ProductFacets?> CountAsync(AdminDbContext db, ProductFilter filter, CancellationToken cancellationToken)
    {
        var ((from, to), since) = (filter.LikeRange, filter.UpdatedSince);
        var ages = ProductFilter.Ages.Select(age => filter.GetStart(age.Days)).ToArray();
        var (today, week, month, year) = (ages[0], ages[1], ages[2], ages[3]);
        var found = await filter.ApplyUncountedChoicesAsync(db, cancellationToken);
        if (await filter.FindMatchesAsync(cancellationToken) is { } matches)
        {
            var ids = matches.Ascending().ToList();
            found = found.Where(row => ids.Contains(row.Id));
        }

        var counts = await found
            .OrderBy(row => row.Id)
            .Take(MaxRows + 1)
            .GroupBy(row => 1)
            .Select(rows => new
            {
                Rows = rows.Count(),
                Total = rows.Count(row => row.Likes >= from && row.Likes <= to && row.UpdatedAt >= since),
                None = rows.Count(row => row.Likes == 0 && row.UpdatedAt >= since),
                Few = rows.Count(row => row.Likes >= 1 && row.Likes <= 9 && row.UpdatedAt >= since),
                Some = rows.Count(row => row.Likes >= 10 && row.Likes <= 99 && row.UpdatedAt >= since),
                Many = rows.Count(row => row.Likes >= 100 && row.UpdatedAt >= since),
                Today = rows.Count(row => row.UpdatedAt >= today && row.Likes >= from && row.Likes <= to),
                Week = rows.Count(row => row.UpdatedAt >= week && row.Likes >= from && row.Likes <= to),
                Month = rows.Count(row => row.UpdatedAt >= month && row.Likes >= from && row.Likes <= to),
                Year = rows.Count(row => row.UpdatedAt >= year && row.Likes >= from && row.Likes <= to),
            })
            .SingleOrDefaultAsync(cancellationToken);
        if (counts?.Rows > MaxRows)
            return null;

        return new ProductFacets(
            counts?.Total ?? 0,
            Pair(ProductFilter.LikeRanges.Select(range => range.Value), counts?.None, counts?.Few, counts?.Some, counts?.Many),
            Pair(ProductFilter.Ages.Select(age => age.Value), counts?.Today, counts?.Week, counts?.Month, counts?.Year)
        );
    }

    private static Dictionary<string, int> Pair(IEnumerable<string> choices, params int?[] counts) =>
        choices.Zip(counts).ToDictionary(pair => pair.First, pair => pair.Second ?? 0);
}
