using System.IO.Compression;
using System.Runtime.CompilerServices;
using Admin.Data.Pictures;
using Admin.Importing.Formats;
using ProductPlatform.Catalogue;
using ProductPlatform.Pictures;

namespace Admin.Application.Archives;

/// <summary>What a download would have.</summary>
/// <param name="LinkedPictures">The pictures of products that aren't files of this shop.</param>
public sealed record DownloadSummary(int Products, int Pages, int Photos, long PhotoBytes, int LinkedPictures)
{
    /// <summary>Whether the names of attributes need more columns than an import reads.</summary>
    public bool HasTooManyAttributes { get; init; }

    public bool CanBeImported =>
        Products <= ArchiveFormat.MaxProducts
        && PhotoBytes + ArchiveFormat.MaxProductsFileBytes <= ArchiveFormat.MaxBytes
        && Photos * PictureName.ListFiles("").Length < ArchiveFormat.MaxEntries - 1;
}

/// <summary>Writes the ZIP of the shop. Only the IDs of the products and the names of the files stay in memory.</summary>
public sealed class ArchiveDownloads(
    AdminDbContext db,
    StoredPictures pictures,
    IPictureStorage storage,
    IOptions<StorefrontOptions> storefront,
    AuditLog audit
)
{
    private const int ProductsPerQuery = 500;

    public async Task<DownloadSummary> DescribeAsync(Actor actor, CancellationToken cancellationToken)
    {
        RequireDownload(actor);
        var document = await ReadDocumentAsync(cancellationToken);
        var photos = document.FindPhotos().ToHashSet();
        var products = 0;
        var linked = 0;
        await foreach (var product in ReadProductsAsync(photos, cancellationToken))
        {
            products++;
            linked += product.Content.GetPictures().Count(IsLinked);
        }

        var sizes = await pictures.FindSizesAsync(photos, cancellationToken);
        return new DownloadSummary(products, document.Pages.Count, sizes.Count, sizes.Values.Sum(size => (long)size), linked)
        {
            HasTooManyAttributes = !(await FindColumnsAsync(document, cancellationToken)).CanBeImported,
        };
    }

    /// <summary>Streams the ZIP. It has no files that the storage has lost.</summary>
    /// <exception cref="PictureStorageException">The storage has failed. The output then is no valid ZIP.</exception>
    public async Task WriteAsync(Actor actor, Stream output, CancellationToken cancellationToken)
    {
        RequireDownload(actor);
        await audit.WriteAsync(actor, AuditKind.Exported, AuditPhrase.Shop, "zip");
        var document = await ReadDocumentAsync(cancellationToken);
        var photos = document.FindPhotos().ToHashSet();
        var columns = await FindColumnsAsync(document, cancellationToken);

        // Disposing writes the list of entries. After a failure, that would make a part of the shop look like all of it.
        var zip = await ZipArchive.CreateAsync(output, ZipArchiveMode.Create, leaveOpen: true, entryNameEncoding: null, cancellationToken);
        await using (var entry = await zip.CreateEntry(ArchiveFormat.ShopFile).OpenAsync(cancellationToken))
            await document.WriteAsync(entry, cancellationToken);

        await using (var entry = await zip.CreateEntry(ArchiveFormat.ProductsFile).OpenAsync(cancellationToken))
            await ArchivedProducts.WriteAsync(entry, columns, ReadProductsAsync(photos, cancellationToken), cancellationToken);

        foreach (var file in photos.Order(StringComparer.Ordinal).SelectMany(PictureName.ListFiles))
            await AddPhotoAsync(zip, file, cancellationToken);

        await zip.DisposeAsync();
    }

    private static bool IsLinked(string picture) => ProductDetails.IsWebLink(picture) && PictureName.FromAddress(picture) is null;

    private static void RequireDownload(Actor actor)
    {
        actor.Require(Permissions.ChangeShop);
        actor.Require(Permissions.ViewProducts);
    }

    private async Task AddPhotoAsync(ZipArchive zip, string file, CancellationToken cancellationToken)
    {
        await using var photo = await storage.OpenAsync(file, cancellationToken);
        if (photo is null)
            return;

        // Photos don't get smaller, but some programs can't unpack a streamed entry without compression.
        var entry = zip.CreateEntry(ArchiveFormat.PhotoFolder + file);
        await using var content = await entry.OpenAsync(cancellationToken);
        await photo.CopyToAsync(content, cancellationToken);
    }

    private async Task<ExportColumns> FindColumnsAsync(ShopDocument document, CancellationToken cancellationToken)
    {
        var columns = await ExportColumns.FindAsync(
            db.Products.ListAttributesAsync(cancellationToken),
            document.Settings,
            cancellationToken
        );
        return columns.WithPrivateValues(document.Settings, await db.CurrentNotes().AnyAsync(cancellationToken));
    }

    private async Task<ShopDocument> ReadDocumentAsync(CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        var stored = await db.Pages.AsNoTracking().Where(page => page.Slug != null).OrderBy(page => page.Id).ToListAsync(cancellationToken);
        var pages = OwnOrder
            .Apply(stored, shop.Identity.PageOrder, page => page.Id)
            .ConvertAll(page => new ArchivedPage(page.Slug!, page.Title!, page.Text!, page.IsFooterOnly, page.FormerSlugs));

        // The IDs of pages mean nothing in another shop.
        var settings = shop.Identity with { PageOrder = [] };
        return new ShopDocument(ArchiveFormat.Version, PlatformVersion.Text, storefront.Value.Address, settings, pages, shop.Renames);
    }

    /// <summary>Reads the products in parts, so that no connection stays open for a slow client.</summary>
    /// <param name="photos">Gets the names of their uploaded pictures.</param>
    private async IAsyncEnumerable<ProductSnapshot> ReadProductsAsync(
        HashSet<string> photos,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        foreach (var ids in (await db.ListLatestPublishedFirstAsync(cancellationToken)).Chunk(ProductsPerQuery))
        {
            var products = await db.Products.AsNoTracking().Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken);
            var notes = await db.ReadNotesAsync(ids, cancellationToken);
            foreach (var product in products.OrderBy(product => Array.IndexOf(ids, product.Id)))
            {
                photos.UnionWith(ShopPictures.FindNames(product.Content.GetPictures()));
                yield return product.ToSnapshot(notes.GetValueOrDefault(product.Id));
            }
        }
    }
}
