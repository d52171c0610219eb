using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Data.Insights;

/// <summary>Adds the arrivals of events to those of their days.</summary>
public sealed class ArrivalCounter : IBatchHandler<AdminDbContext, ArrivalsCounted>
{
    /// <summary>Arrivals from further hosts of a day count without their host.</summary>
    public const int MaxHostsPerDay = 2000;

    public async Task HandleAsync(AdminDbContext db, IReadOnlyList<ArrivalsCounted> events, CancellationToken cancellationToken)
    {
        foreach (var day in events.GroupBy(arrivals => arrivals.Day).OrderBy(day => day.Key))
        {
            // This locks a row of the day, so that several workers together keep the limit.
            await AddAsync(db, day.Key, new() { [ArrivalCount.OtherSource] = 0 }, cancellationToken);
            var hosts = await db
                .Arrivals.Where(row => row.Day == day.Key && !row.IsSample && row.Source != "" && row.Source != ArrivalCount.OtherSource)
                .Select(row => row.Source)
                .ToHashSetAsync(cancellationToken);
            Dictionary<string, long> sums = [];
            foreach (var (source, count) in day.SelectMany(arrivals => arrivals.Sources))
            {
                if (source is { Length: > 0 } && hosts.Count < MaxHostsPerDay)
                    hosts.Add(source);

                var stored = source is not null && (source.Length == 0 || hosts.Contains(source)) ? source : ArrivalCount.OtherSource;
                sums[stored] = sums.GetValueOrDefault(stored) + count;
            }

            await AddAsync(db, day.Key, sums, cancellationToken);
            await Campaigns.AddAsync(db, day.Key, [.. day.SelectMany(arrivals => arrivals.Campaigns ?? [])], cancellationToken);
        }
    }

    private static Task AddAsync(AdminDbContext db, DateOnly day, Dictionary<string, long> sums, CancellationToken cancellationToken) =>
        SumRows.AddAsync(
            db,
            "arrivals (day, source, is_sample, arrivals)",
            "arrivals = arrivals + VALUES(arrivals)",
            sums.Select(sum => new object?[] { day, sum.Key, false, sum.Value }),
            cancellationToken
        );
}
