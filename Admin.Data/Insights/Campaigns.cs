using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Insights;

/// <summary>The visitors who came with the link of one campaign on one day of the shop.</summary>
public sealed class CampaignCount
{
    public DateOnly Day { get; init; }

    /// <inheritdoc cref="SearchCount.TextKey"/>
    public long TextKey { get; init; }

    /// <summary>Null for the campaigns that exceeded a limit.</summary>
    public string? Text { get; init; }
    public long Arrivals { get; init; }
}

public static class Campaigns
{
    /// <summary>Arrivals of further campaigns of a day count without their name.</summary>
    public const int MaxPerDay = 2000;

    /// <summary>Returns the campaigns of some days as sources, the most frequent first.</summary>
    public static IQueryable<SourceSum> SumCampaigns(this AdminDbContext db, DayRange days) =>
        db
            .Campaigns.Where(row => row.Day >= days.From && row.Day <= days.LastStored)
            .GroupBy(row => row.TextKey)
            .Select(same => new
            {
                same.Key,
                Text = same.Max(row => row.Text),
                Arrivals = same.Sum(row => row.Arrivals),
            })
            .OrderByDescending(sum => sum.Arrivals)
            .ThenBy(sum => sum.Text)
            .ThenBy(sum => sum.Key)
            .Select(sum => new SourceSum(sum.Text, sum.Arrivals));

    /// <summary>The caller has locked the day.</summary>
    internal static async Task AddAsync(AdminDbContext db, DateOnly day, List<CountedCampaign> sums, CancellationToken cancellationToken)
    {
        if (sums.Count == 0)
            return;

        var names = await db
            .Campaigns.Where(row => row.Day == day && row.Text != null)
            .Select(row => row.Text)
            .ToHashSetAsync(cancellationToken);
        List<object?[]> rows = [];
        foreach (var (campaign, arrivals) in sums)
        {
            if (campaign is not null && names.Count < MaxPerDay)
                names.Add(campaign);

            var text = names.Contains(campaign) ? campaign : null;
            rows.Add([day, SearchCount.GetKey(text), text, arrivals]);
        }

        await SumRows.AddAsync(
            db,
            "campaigns (day, text_key, text, arrivals)",
            "arrivals = arrivals + VALUES(arrivals)",
            rows,
            cancellationToken
        );
    }
}

internal sealed class CampaignModel : IEntityTypeConfiguration<CampaignCount>
{
    public void Configure(EntityTypeBuilder<CampaignCount> campaigns)
    {
        campaigns.ToTable("campaigns");
        campaigns.HasKey(row => new { row.Day, row.TextKey });
        campaigns.Property(row => row.Text).HasMaxLength(VisitsCounted.MaxTextLength);
    }
}
