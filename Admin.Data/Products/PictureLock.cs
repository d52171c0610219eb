namespace Admin.Data.Products;

internal static class PictureLock
{
    internal const string PathPrefix = "/pictures/";
    private const int NameLength = 32;

    /// <summary>
    /// Makes the deletion of the pictures of these products wait for the current transaction, which adds them to the history. It also records
    /// that they were used, and which of them are in galleries.
    /// </summary>
    internal static async Task LockPicturesAsync(
        this AdminDbContext db,
        IReadOnlyList<Product> products,
        CancellationToken cancellationToken
    )
    {
        var names = GetNames(products.SelectMany(product => product.Content.GetPictures())).ToHashSet();
        if (names.Count == 0)
            return;

        // This precedes the shared lock, because two transactions that hold it couldn't change a row.
        var added = await ReadNamesAsync("AND public_until IS NOT NULL");
        if (added.Count > 0)
        {
            var update = $"UPDATE pictures SET public_until = NULL WHERE name IN ({ListParameters(added.Count)})";
            await db.Database.ExecuteSqlRawAsync(update, added, cancellationToken);
        }

        var stored = (await ReadNamesAsync("LOCK IN SHARE MODE")).ToHashSet();
        var inGalleries = products.SelectMany(
            product => GetNames(product.Content.Display.Gallery).Where(stored.Contains),
            (product, name) => new object[] { name, product.Id }
        );
        await db.AddToGalleriesAsync([.. inGalleries], cancellationToken);

        Task<List<string>> ReadNamesAsync(string clause) =>
            db.ReadRowsAsync(
                $"SELECT name FROM pictures WHERE name IN ({ListParameters(names.Count)}) {clause}",
                names,
                reader => reader.GetString(0),
                cancellationToken
            );

        static string ListParameters(int count) => string.Join(", ", Enumerable.Range(0, count).Select(number => $"{{{number}}}"));
    }

    /// <param name="rows">The name of a picture and the ID of a product in each row.</param>
    internal static async Task AddToGalleriesAsync(this AdminDbContext db, List<object[]> rows, CancellationToken cancellationToken)
    {
        if (rows.Count == 0)
            return;

        var parameters = string.Join(", ", Enumerable.Range(0, rows.Count).Select(row => $"({{{2 * row}}}, {{{2 * row + 1}}})"));
        var statement = $"INSERT IGNORE INTO gallery_pictures (picture_name, product_id) VALUES {parameters}";
        await db.Database.ExecuteSqlRawAsync(statement, rows.SelectMany(row => row), cancellationToken);
    }

    internal static IEnumerable<string> GetNames(IEnumerable<string> images) =>
        images
            .Where(image => image.Contains(PathPrefix, StringComparison.Ordinal))
            .Select(image => image.Split(PathPrefix)[^1].Truncate(NameLength))
            .Where(name => name.Length == NameLength);
}
