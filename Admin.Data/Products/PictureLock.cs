namespace Admin.Data.Products;

internal static class PictureLock
{
    internal const string PathPrefix = "/pictures/";
    private const int NameLength = 32;

    /// <summary>Makes the deletion of the pictures in these images wait for the current transaction, which adds them to the history.</summary>
    internal static async Task LockPicturesAsync(this AdminDbContext db, IEnumerable<string> images, CancellationToken cancellationToken)
    {
        var names = images
            .Where(image => image.Contains(PathPrefix, StringComparison.Ordinal))
            .Select(image => image.Split(PathPrefix)[^1].Truncate(NameLength))
            .Where(name => name.Length == NameLength)
            .ToHashSet();
        if (names.Count == 0)
            return;

        var parameters = string.Join(", ", Enumerable.Range(0, names.Count).Select(number => $"{{{number}}}"));
        var statement = $"SELECT name FROM pictures WHERE name IN ({parameters}) LOCK IN SHARE MODE";
        await db.Database.ExecuteSqlRawAsync(statement, names, cancellationToken);
    }
}
