namespace Admin.Data.Insights;

/// <param name="Source">A host, a site or a campaign; empty if the browsers named no site; null for those that exceeded a limit.</param>
public sealed record SourceSum(string? Source, long Arrivals)
{
    /// <summary>Whether the source is the name of a well-known site, and no text that a visitor has reported.</summary>
    public bool IsKnownSite { get; init; }
}

public static class SourceReport
{
    /// <summary>Only the most frequent hosts are read, because anybody can report new ones.</summary>
    private const int MaxAddedHosts = 5000;

    /// <summary>Returns the most frequent sources, with the hosts and apps of <see cref="KnownSites"/> added up.</summary>
    public static async Task<List<SourceSum>> SumSitesAsync(
        this AdminDbContext db,
        DayRange days,
        int count,
        CancellationToken cancellationToken
    ) =>
        [
            .. (await db.SumSources(days).Take(MaxAddedHosts).ToListAsync(cancellationToken))
                .GroupBy(sum =>
                    KnownSites.Find(sum.Source ?? "") is { } name ? (Name: name, IsKnown: true) : (Name: sum.Source, IsKnown: false)
                )
                .Select(site => new SourceSum(site.Key.Name, site.Sum(sum => sum.Arrivals)) { IsKnownSite = site.Key.IsKnown })
                .OrderByDescending(sum => sum.Arrivals)
                .Take(count),
        ];

    /// <summary>Returns the sites from which visitors came on some days, the most frequent first.</summary>
    public static IQueryable<SourceSum> SumSources(this AdminDbContext db, DayRange days) =>
        db
            .Arrivals.Where(row => row.Day >= days.From && row.Day <= days.LastStored && row.Arrivals > 0)
            .GroupBy(row => row.Source)
            .Select(same => new { Source = same.Key, Arrivals = same.Sum(row => row.Arrivals) })
            .OrderByDescending(sum => sum.Arrivals)
            .ThenBy(sum => sum.Source)
            .Select(sum => new SourceSum(sum.Source == ArrivalCount.OtherSource ? null : sum.Source, sum.Arrivals));
}
