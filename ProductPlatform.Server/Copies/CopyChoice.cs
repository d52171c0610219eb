namespace ProductPlatform.Server.Copies;

/// <summary>Chooses the copy for a restore. The latest one can be that of an empty shop or of a trial, so it never guesses between series.</summary>
internal static class CopyChoice
{
    /// <param name="copies">All copies, the oldest first.</param>
    /// <param name="id">The beginning of the ID that the owner has chosen.</param>
    /// <exception cref="OperationException">No copy fits, or the owner must choose.</exception>
    public static Copy Choose(List<Copy> copies, string? id)
    {
        if (copies is [])
            throw new OperationException("The repository has no copy of a shop. Check its address.");
        if (id is not null)
        {
            return copies.FindAll(copy => copy.Id.StartsWith(id.Trim(), StringComparison.OrdinalIgnoreCase)) is [var chosen]
                ? chosen
                : throw new OperationException(
                    $"'{id}' is not the ID of one copy. Choose one of these:{List(copies, copy => copy.Describe())}"
                );
        }

        var current = copies.GroupBy(copy => copy.Series).Where(series => !IsReplaced(series.Last(), copies)).ToList();
        return current is [var only]
            ? only.Last()
            : throw new OperationException(
                "The repository has the copies of several servers. These are their latest ones. Repeat the command with --copy <ID>."
                    + List(
                        current,
                        series => $"{series.Last().Describe()}  (copies since {series.First().Time.UtcDateTime:yyyy-MM-dd HH:mm})"
                    )
            );
    }

    /// <summary>Whether another server was restored from this series, and this one has made no copy since that server's first.</summary>
    private static bool IsReplaced(Copy latest, List<Copy> copies) =>
        copies.Find(copy => copy.Continues == latest.Series)?.Time > latest.Time;

    private static string List<T>(List<T> items, Func<T, string> describe) => string.Concat(items.Select(item => $"\n  {describe(item)}"));
}
