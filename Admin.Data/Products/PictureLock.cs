namespace Admin.Data.Products;

internal static class PictureLock
{
    internal const string PathPrefix = "/pictures/";
    private const int NameLength = 32;

    /// <summary>Makes the deletion of the pictures in these images wait for the current transaction, which adds them to the history.</summary>
    internal static async Task LockPicturesAsync(this AdminDbContext db, IEnumerable<string> images, CancellationToken cancellationToken)
    {
        var names = GetNames(images).ToHashSet();
        if (names.Count == 0)
            return;

        var parameters = string.Join(", ", Enumerable.Range(0, names.Count).Select(number => $"{{{number}}}"));
        var statement = $"SELECT name FROM pictures WHERE name IN ({parameters}) LOCK IN SHARE MODE";
        await db.Database.ExecuteSqlRawAsync(statement, names, cancellationToken);
    }

    /// <summary>Records the uploaded pictures in the galleries of these entries.</summary>
    internal static async Task AddGalleryPicturesAsync(
        this AdminDbContext db,
        IEnumerable<ProductRevision> entries,
        CancellationToken cancellationToken
    )
    {
        var used = entries
            .SelectMany(entry => GetNames(entry.Content.Display.Gallery), (entry, name) => (Name: name, entry.ProductId))
            .ToList();
        var names = used.Select(picture => picture.Name).Distinct().ToList();
        var stored =
            names.Count == 0
                ? []
                : await db.Pictures.Select(picture => picture.Name).Where(name => names.Contains(name)).ToHashSetAsync(cancellationToken);
        var values = used.Where(picture => stored.Contains(picture.Name))
            .SelectMany(picture => new object[] { picture.Name, picture.ProductId })
            .ToList();
        if (values.Count == 0)
            return;

        var rows = Enumerable.Range(0, values.Count / 2).Select(row => $"({{{2 * row}}}, {{{2 * row + 1}}})");
        var statement = "INSERT IGNORE INTO gallery_pictures (picture_name, product_id) VALUES " + string.Join(", ", rows);
        await db.Database.ExecuteSqlRawAsync(statement, values, cancellationToken);
    }

    private static IEnumerable<string> GetNames(IEnumerable<string> images) =>
        images
            .Where(image => image.Contains(PathPrefix, StringComparison.Ordinal))
            .Select(image => image.Split(PathPrefix)[^1].Truncate(NameLength))
            .Where(name => name.Length == NameLength);
}
