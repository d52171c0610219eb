using Admin.Application.Spreadsheets;
using Admin.Data.Pictures;
using Admin.Data.Seeding;
using ProductPlatform.Catalogue;

namespace Admin.Application.Archives;

/// <summary>Compares the content of a ZIP with this shop.</summary>
public sealed class ArchivePlanner(AdminDbContext db, StoredPictures pictures, IOptions<StorefrontOptions> storefront)
{
    /// <summary>A higher ID would leave too few for later products.</summary>
    private const int MaxKeptId = int.MaxValue / 2;

    internal async Task<ArchivePlan> PlanAsync(ArchivedShop archived, CancellationToken cancellationToken)
    {
        var (document, products) = archived;
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        var finder = new ProductFinder(db, products);
        var existing = await finder.FindAsync(cancellationToken);
        var keepsIds = products.All(product => product.Id <= MaxKeptId) && await db.HasNeverHadProductsAsync(cancellationToken);
        var photos = (await pictures.FindSizesAsync(archived.ListPhotos(), cancellationToken)).Keys.ToHashSet();
        var ids = keepsIds ? products.ToDictionary(product => product.Id, product => product.Id) : existing;
        var links = new MovedLinks(document.Origin, storefront.Value.Address, ids, photos);

        var added = products.Where(product => !existing.ContainsKey(product.Id)).Reverse().ToList();
        var withoutSku = await FindUsedSkusAsync(added, cancellationToken);
        var settings = links.Move(document.Settings) with { PageOrder = shop.Identity.PageOrder };
        var pages = await PlanPagesAsync([.. document.Pages.Select(links.Move)], cancellationToken);
        return new ArchivePlan(document, shop, settings, pages, added.ConvertAll(CreateDraft))
        {
            ExistingProducts = existing.Count - finder.Deleted,
            DeletedProducts = finder.Deleted,
            KeepsIds = keepsIds,
            WithoutSku = [.. withoutSku.Values],
            Photos = photos.Count,
            WithMissingPhotos = [.. FindMissingPhotos(archived, photos)],
            IsNewShop =
                SampleShop.WithoutSamples(shop.Identity).Name == ShopIdentity.Default.Name
                || !await db.Products.AnyAsync(cancellationToken),
            HasPrices = await db.Products.AnyAsync(product => product.Price != null, cancellationToken),
        };

        ImportedProduct CreateDraft(ArchivedProduct product)
        {
            var content = withoutSku.ContainsKey(product.Id) ? ProductMembers.Sku.Write(product.Content, null) : product.Content;
            return new ImportedProduct(Id: null, links.Move(content), product.Likes)
            {
                IsHidden = product.IsHidden,
                Handle = product.Handle,
                Private = product.Private,
                NewId = keepsIds ? product.Id : null,
            };
        }
    }

    private static IEnumerable<string> FindMissingPhotos(ArchivedShop archived, HashSet<string> photos)
    {
        var settings = archived.Document.Settings;
        IEnumerable<(string Title, IEnumerable<string?> Texts)> places =
        [
            (T("Logo"), [settings.Logo?.GetPath()]),
            (T("Opening picture"), [settings.OpeningPicture?.GetPath()]),
            .. archived.Document.Pages.Select(page => (page.Title, (IEnumerable<string?>)[page.Text])),
            .. archived.Products.Select(product => (product.Content.Title, (IEnumerable<string?>)product.Content.GetPictures())),
        ];
        return places.Where(place => !ShopPictures.FindNames(place.Texts).All(photos.Contains)).Select(place => place.Title);
    }

    /// <summary>Returns the titles by the IDs of the products whose SKU is that of a stored product, or of an earlier one in the list.</summary>
    private async Task<OrderedDictionary<int, string>> FindUsedSkusAsync(List<ArchivedProduct> added, CancellationToken cancellationToken)
    {
        HashSet<string> keys = [];
        foreach (
            var skus in added.Select(product => product.Content.Details.Sku).OfType<string>().Chunk(KnownProductsReader.ValuesPerQuery)
        )
        {
            keys.UnionWith(await db.Products.WithSkus(skus).Select(product => product.SkuKey!).ToListAsync(cancellationToken));
        }

        OrderedDictionary<int, string> titles = [];
        foreach (var product in added)
        {
            if (product.Content.Details.Sku is { } sku && !keys.Add(SkuKeys.From(sku)))
                titles.Add(product.Id, product.Content.Title);
        }

        return titles;
    }

    private async Task<List<PlannedPage>> PlanPagesAsync(List<ArchivedPage> pages, CancellationToken cancellationToken)
    {
        var stored = await db.Pages.AsNoTracking().Where(page => page.Slug != null).OrderBy(page => page.Id).ToListAsync(cancellationToken);
        var room = TextPage.MaxCount - stored.Count;

        // Either shop can have changed the address of a page since an earlier import.
        var renamed = stored.FindAll(here => !pages.Exists(page => page.Slug == here.Slug));
        List<PlannedPage> planned = [];
        foreach (var page in pages)
        {
            var here = stored.Find(other => other.Slug == page.Slug)
                ?? renamed.Find(other => other.FormerSlugs.Contains(page.Slug) || page.FormerSlugs.Contains(other.Slug));
            if (here is null)
            {
                planned.Add(new PlannedPage(page, room-- > 0 ? PageState.New : PageState.NoRoom));
            }
            else
            {
                renamed.Remove(here);
                planned.Add(new PlannedPage(page, here.Content == page.ToContent() ? PageState.Same : PageState.Different, here));
            }
        }

        return planned;
    }
}
