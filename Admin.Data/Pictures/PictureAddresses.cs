using System.Text.Json;
using ProductPlatform.Catalogue;

namespace Admin.Data.Pictures;

/// <summary>Corrects the addresses of uploaded pictures after the shop has moved. They contain the shop's address at the time of the upload.</summary>
public sealed class PictureAddresses(AdminDbContext db)
{
    private const string Path = "/pictures/";

    private const int NameLength = 32;

    /// <summary>The length of a picture's name with the longest ending, <c>-medium.webp</c>.</summary>
    private const int MaxFileLength = 44;

    /// <summary>
    /// Changes the products and their history, so that an undo doesn't bring an old address back. It writes no events and no versions:
    /// <see cref="Products.ProductResync"/> must follow.
    /// </summary>
    /// <param name="shop">The public address of the shop.</param>
    public async Task UpdateAsync(string shop, CancellationToken cancellationToken)
    {
        var address = shop.TrimEnd('/') + Path;
        var prefix = address.Length + MaxFileLength <= Products.Product.MaxTextLength ? address : Path;
        var timeout = db.Database.GetCommandTimeout();
        db.Database.SetCommandTimeout(0);
        foreach (var table in (string[])["product", "product_history"])
        {
            var update = $$"""
                UPDATE {{table}} SET image = CONCAT({0}, SUBSTRING_INDEX(image, '/pictures/', -1))
                WHERE image REGEXP '/pictures/[0-9a-f]+(-small|-medium)?[.]webp$'
                  AND SUBSTRING(SUBSTRING_INDEX(image, '/pictures/', -1), 1, 32) IN (SELECT name FROM pictures)
                """;
            await db.Database.ExecuteSqlRawAsync(update, [prefix], cancellationToken);
        }

        await UpdateGalleriesAsync(db.Products, product => db.Products.Where(row => row.Id == product.Id), prefix, cancellationToken);
        await UpdateGalleriesAsync(
            db.ProductHistory,
            entry => db.ProductHistory.Where(row => row.Id == entry.Id),
            prefix,
            cancellationToken
        );
        db.Database.SetCommandTimeout(timeout);
    }

    private async Task UpdateGalleriesAsync<T>(
        DbSet<T> table,
        Func<T, IQueryable<T>> findAgain,
        string prefix,
        CancellationToken cancellationToken
    )
        where T : ProductColumns
    {
        var names = await db.Pictures.Select(picture => picture.Name).ToHashSetAsync(cancellationToken);
        var rows = await table.AsNoTracking().Where(row => row.GalleryJson!.Contains(Path)).ToListAsync(cancellationToken);
        foreach (var row in rows)
        {
            var moved = JsonSerializer.Serialize(row.Content.Display.Gallery.Select(Move));
            await findAgain(row).ExecuteUpdateAsync(set => set.SetProperty(other => other.GalleryJson, moved), cancellationToken);
        }

        string Move(string picture) =>
            picture.Split(Path) is [_, .., var file] && names.Contains(file.Truncate(NameLength)) && file.Length <= MaxFileLength
                ? prefix + file
                : picture;
    }
}
