using System.Text.Json;

namespace Admin.Data.Pictures;

/// <summary>Finds the pictures that were uploaded after a gallery had got their address. Saving the product could not record them.</summary>
internal static class GalleryScan
{
    private const int RowsPerQuery = 1000;

    /// <summary>Adds the missing rows of <see cref="GalleryPicture"/> for the pictures that were uploaded before a time.</summary>
    internal static async Task CompleteGalleriesAsync(this AdminDbContext db, DateTime before, CancellationToken cancellationToken)
    {
        var recorded = db.Set<GalleryPicture>();
        var unrecorded = await db
            .Pictures.Where(picture => picture.UploadedAt < before && !recorded.Any(row => row.PictureName == picture.Name))
            .Select(picture => picture.Name)
            .ToHashSetAsync(cancellationToken);
        if (unrecorded.Count == 0)
            return;

        await ScanAsync(
            db.Products.Select(row => new GalleryRow
            {
                Key = row.Id,
                ProductId = row.Id,
                Json = row.GalleryJson,
            })
        );
        await ScanAsync(
            db.ProductHistory.Select(row => new GalleryRow
            {
                Key = row.Id,
                ProductId = row.ProductId,
                Json = row.GalleryJson,
            })
        );

        async Task ScanAsync(IQueryable<GalleryRow> galleries)
        {
            var withPictures = galleries.Where(row => row.Json!.Contains(PictureLock.PathPrefix)).OrderBy(row => row.Key);
            for (var after = 0L; ; )
            {
                var rows = await withPictures.Where(row => row.Key > after).Take(RowsPerQuery).ToListAsync(cancellationToken);
                if (rows.Count == 0)
                    return;

                var found = rows.SelectMany(
                    row => PictureLock.GetNames(JsonSerializer.Deserialize<string[]>(row.Json!)!).Where(unrecorded.Contains),
                    (row, name) => new object[] { name, row.ProductId }
                );
                await db.AddToGalleriesAsync([.. found], cancellationToken);
                after = rows[^1].Key;
            }
        }
    }

    private sealed class GalleryRow
    {
        public long Key { get; init; }

        public int ProductId { get; init; }

        public string? Json { get; init; }
    }
}
