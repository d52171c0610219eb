using Admin.Data.Pictures;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Application.Pictures.Downloads;

/// <summary>Copies one picture, and gives the copy to the product in the place of the original.</summary>
internal sealed class PictureReplacer(
    AdminDbContext db,
    PictureDownloader downloader,
    PictureUploads uploads,
    StoredPictures pictures,
    ProductStore store
)
{
    private const int MaxAttempts = 3;

    /// <summary>Returns the name of the fault; null if the product has the copy.</summary>
    internal async Task<string?> CopyAsync(PictureCopy order, CancellationToken cancellationToken)
    {
        try
        {
            await ReplaceAsync(order, cancellationToken);
            return null;
        }
        catch (DownloadException exception)
        {
            return exception.Fault.ToString();
        }
        catch (PictureException exception)
        {
            return exception.Fault.ToString();
        }
    }

    private static ProductContent Replace(ProductContent content, string original, string copy) =>
        GalleryField.Write(
            content.Image == original ? content with { Image = copy } : content,
            content.Display.Gallery.Select(picture => picture == original ? copy : picture)
        );

    private async Task ReplaceAsync(PictureCopy order, CancellationToken cancellationToken)
    {
        var product = await db.Products.AsNoTracking().SingleOrDefaultAsync(row => row.Id == order.ProductId, cancellationToken);
        // An earlier attempt can have ended just before its result was recorded.
        var known = await pictures.FindCopyAsync(order.Address, cancellationToken);
        var copy = known is null ? null : uploads.GetAddress(known.Name);
        if (product?.Content.GetPictures().Contains(order.Address) == true)
        {
            // Products that were ordered together share a download. An older copy can be outdated.
            if (copy is null || known!.UploadedAt < order.CreatedAt)
                copy = await DownloadAsync(order, cancellationToken);

            // The patch runs under the product's lock, so it never replaces a picture that someone has changed meanwhile.
            var update = new ProductUpdate(content => Replace(content, order.Address, copy), order.Actor) { SkipsUnchanged = true };
            product = (await store.UpdateAsync(order.ProductId, update, null, cancellationToken)).Product;
        }

        if (product is null || !product.Content.GetPictures().Contains(copy))
            throw new DownloadException(DownloadFault.Changed);
    }

    private async Task<string> DownloadAsync(PictureCopy order, CancellationToken cancellationToken)
    {
        // A file that ends the process must not do so forever.
        if (order.Attempts >= MaxAttempts)
            throw new DownloadException(DownloadFault.Interrupted);

        var options = new FileStreamOptions
        {
            Mode = FileMode.Open,
            Access = FileAccess.ReadWrite,
            Options = FileOptions.DeleteOnClose | FileOptions.Asynchronous,
        };
        await using var file = new FileStream(Path.GetTempFileName(), options);
        await downloader.DownloadAsync(new Uri(order.Address), file, cancellationToken);
        return uploads.GetAddress((await uploads.SaveAsync(file, order.Address, order.Actor, cancellationToken)).Name);
    }
}
