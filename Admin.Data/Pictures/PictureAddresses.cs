namespace Admin.Data.Pictures;

/// <summary>Corrects the addresses of uploaded pictures after the shop has moved. They contain the shop's address at the time of the upload.</summary>
public sealed class PictureAddresses(AdminDbContext db)
{
    private const string Path = "/pictures/";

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

        db.Database.SetCommandTimeout(timeout);
    }
}
