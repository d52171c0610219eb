namespace ProductPlatform.Operations.Backups;

/// <summary>Reads and writes <see cref="IPlatform.RestoreMarker"/>, which says how far an unfinished restore has come.</summary>
public static class RestoreProgress
{
    /// <summary>The content while all databases can return to their previous tables.</summary>
    private const string Reversible = "The databases keep their previous tables.\n";

    /// <summary>
    /// Derives the marker from the databases, for a platform whose files don't outlive a command. A restore loads and commits the
    /// databases in their order, and rolls them back in the reverse one. So it can return as long as the first one is unfinished.
    /// </summary>
    /// <param name="first">The first database that the coming restore replaces.</param>
    /// <returns>The unfinished databases.</returns>
    public static async Task<List<SavedDatabase>> RecoverAsync(IPlatform platform, SavedDatabase first, CancellationToken cancellationToken)
    {
        var databases = SavedDatabase.List(platform);
        var answers = await Task.WhenAll(databases.Select(database => database.AskAsync(platform, "is-unfinished", cancellationToken)));
        List<SavedDatabase> unfinished = [.. databases.Where((_, index) => answers[index])];
        if (unfinished.Count > 0)
            Write(platform, isReversible: unfinished.Contains(first));
        return unfinished;
    }

    /// <summary>False after an interrupted commit, which can have deleted the previous tables of only some databases.</summary>
    internal static bool IsReversible(IPlatform platform) =>
        File.Exists(platform.RestoreMarker) && File.ReadAllText(platform.RestoreMarker) == Reversible;

    internal static void Write(IPlatform platform, bool isReversible) =>
        AtomicFile.Write(platform.RestoreMarker, isReversible ? Reversible : "");
}
