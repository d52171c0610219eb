namespace ProductPlatform.Server.OffSite;

/// <summary>A server that has become the live shop after another one.</summary>
internal sealed record Successor(string Series, DateTimeOffset Since);

/// <summary>
/// Reads from the off-site backups which server has replaced which. Of the servers that were restored from each other, the one that became
/// live last is the live shop. DNS isn't asked, because a wrong answer would silence the real shop.
/// </summary>
/// <param name="copies">All copies, the oldest first.</param>
internal sealed class Succession(IReadOnlyList<OffSiteBackup> copies)
{
    private readonly ILookup<string, OffSiteBackup> _series = copies.ToLookup(copy => copy.Series);

    private readonly List<(string Later, string Earlier)> _links =
    [
        .. copies.Where(copy => copy.Continues is not null).Select(copy => (copy.Series, copy.Continues!)).Distinct(),
    ];

    /// <summary>Returns when a series has become live; null for one that has replaced none, and was never confirmed.</summary>
    public DateTimeOffset? FindStart(string series) =>
        FindRecordedStart(series) ?? _series[series].FirstOrDefault(copy => copy.Continues is not null)?.Time;

    /// <summary>Returns the latest server that has replaced this one; null if none has.</summary>
    public Successor? FindSuccessor(OffSiteSeries own)
    {
        // A restored server that isn't live yet will be the latest of all, unless it has a successor from an earlier life.
        var start = own.LiveSince ?? FindStart(own.Name);
        var isPending = start is null && own.Continues is not null;
        var descendants = Follow(own.Name, _links.Select(link => (link.Earlier, link.Later)));
        var successors =
            from series in FindFamily(own).Except([own.Name])
            let recorded = FindRecordedStart(series)
            // Version 1.3.0 records no start, and its first off-site backup moves when old ones are deleted. Only its origin is certain.
            where
                recorded is null || isPending
                    ? descendants.Contains(series) && !own.Overruled.Contains(series)
                    : recorded > (start ?? DateTimeOffset.MinValue)
            select new Successor(series, FindStart(series)!.Value);
        return successors.MaxBy(successor => successor.Since);
    }

    /// <summary>Like the other overload, for a server of which only the off-site backups are known.</summary>
    public Successor? FindSuccessor(string series)
    {
        var start = FindRecordedStart(series);
        var earlier = _series.Select(other => other.Key).Where(other => FindStart(other) <= start);
        return FindSuccessor(new OffSiteSeries(series) { LiveSince = start, Overruled = [.. earlier] });
    }

    /// <summary>Returns the series that restores connect with this one. Other shops and trials can use the same repository.</summary>
    public HashSet<string> FindFamily(OffSiteSeries own)
    {
        List<(string, string)> links = own.Continues is null ? _links : [.. _links, (own.Name, own.Continues)];
        return Follow(own.Name, links.Concat(links.Select(link => (link.Item2, link.Item1))));
    }

    private static HashSet<string> Follow(string first, IEnumerable<(string From, string To)> links)
    {
        var targets = links.ToLookup(link => link.From, link => link.To);
        HashSet<string> found = [first];
        Queue<string> open = new(found);
        while (open.TryDequeue(out var series))
        {
            foreach (var next in targets[series])
            {
                if (found.Add(next))
                    open.Enqueue(next);
            }
        }

        return found;
    }

    private DateTimeOffset? FindRecordedStart(string series) => _series[series].Max(copy => copy.LiveSince);
}
