namespace ProductPlatform.Server.OffSite;

/// <summary>
/// Chooses the off-site backup for a restore. The latest one can be that of an empty shop or of a trial, so it never guesses between
/// series.
/// </summary>
internal static class OffSiteChoice
{
    /// <summary>After a shop has gone on for this long without the data of an off-site backup, that backup is only named.</summary>
    private static readonly TimeSpan SettlingTime = TimeSpan.FromDays(2);

    /// <param name="copies">All copies, the oldest first.</param>
    /// <param name="id">The beginning of the ID that the owner has chosen.</param>
    /// <exception cref="OperationException">No copy fits, or the owner must choose.</exception>
    public static OffSiteBackup Choose(List<OffSiteBackup> copies, string? id)
    {
        if (copies is [])
            throw new OperationException("The repository has no copy of a shop. Check its address.");

        var succession = new Succession(copies);
        if (id is not null)
        {
            return copies.FindAll(copy => copy.Id.StartsWith(id.Trim(), StringComparison.OrdinalIgnoreCase)) is [var chosen]
                ? chosen
                : throw new OperationException($"'{id}' is not the ID of one copy. Choose one of these:{List(copies, copies)}");
        }

        var latest = copies.GroupBy(copy => copy.Series, (_, series) => series.Last()).ToList();
        var current = latest.FindAll(copy => succession.FindSuccessor(copy.Series) is null);
        if (current is not [var only])
        {
            throw new OperationException(
                "The repository has the copies of several servers. These are their latest ones. Repeat the command with --copy <ID>."
                    + List(current is [] ? latest : current, copies)
            );
        }

        var restored = copies.First(copy => (copy.Series, copy.Origin) == (only.Series, only.Origin)).Time;
        var rivals = FindPassedOver(copies, only)
            .FindAll(copy => only.Time - copy.Time < SettlingTime || only.Time - restored < SettlingTime);
        return rivals is []
            ? only
            : throw new OperationException(
                "The first of these copies is the latest of the live shop. That shop has gone on from an earlier state, so it lacks "
                    + $"the changes in the others. Repeat the command with --copy <ID>.{List([only, .. rivals], copies)}"
            );
    }

    /// <summary>Returns the off-site backups of the same shop whose changes no later one has, except the chosen one.</summary>
    public static List<OffSiteBackup> FindPassedOver(List<OffSiteBackup> copies, OffSiteBackup chosen)
    {
        var family = new Succession(copies).FindFamily(new OffSiteSeries(chosen.Series));
        var continued = copies
            .GroupBy(copy => copy.Series)
            .SelectMany(series => series.Zip(series.Prepend(null), (copy, previous) => FindParent(copy, previous, copies)))
            .ToHashSet();
        return copies.FindAll(copy => copy != chosen && family.Contains(copy.Series) && !continued.Contains(copy));
    }

    /// <summary>Returns one line for each shown copy.</summary>
    /// <param name="own">The series of this server.</param>
    public static IEnumerable<string> Describe(IEnumerable<OffSiteBackup> shown, List<OffSiteBackup> copies, string? own = null)
    {
        var succession = new Succession(copies);
        var successors = copies.Select(copy => copy.Series).Distinct().ToDictionary(series => series, succession.FindSuccessor);
        return shown.Select(copy =>
            copy.Describe()
            + (successors[copy.Series] is { } successor ? $"  (replaced by {successor.Series})" : "")
            + (copy.Series == own ? "  (this server)" : "")
        );
    }

    /// <summary>
    /// Returns the off-site backup whose data this one continues: the restored one, or else the previous one of its server.
    /// </summary>
    private static OffSiteBackup? FindParent(OffSiteBackup copy, OffSiteBackup? previous, List<OffSiteBackup> copies)
    {
        if (copy.Origin is not null && copy.Origin != previous?.Origin)
            return copies.Find(other => other.ShortId == copy.Origin) ?? previous;
        return previous ?? copies.FindLast(other => other.Series == copy.Continues && other.Time < copy.Time);
    }

    private static string List(List<OffSiteBackup> shown, List<OffSiteBackup> copies) =>
        string.Concat(Describe(shown, copies).Select(line => $"\n  {line}"));
}
