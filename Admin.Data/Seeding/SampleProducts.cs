using ProductPlatform.Catalogue;

namespace Admin.Data.Seeding;

/// <summary>Recognizes the sample products among those of a shop.</summary>
internal static class SampleProducts
{
    /// <summary>A sample with another place on the home page is unchanged, because featuring a product renumbers the others.</summary>
    internal static async Task<List<Product>> FindUnchangedAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var titles = Samples.Products.Select(sample => sample.Title).ToList();
        var images = Samples.Products.Select(sample => sample.Image).ToList();
        var candidates = await db
            .Products.AsNoTracking()
            .Where(product => titles.Contains(product.Title) && images.Contains(product.Image))
            .ToListAsync(cancellationToken);
        if (candidates.Count == 0)
            return [];

        var ids = candidates.ConvertAll(product => product.Id);
        var entries = await db.ProductHistory.AsNoTracking().Where(entry => ids.Contains(entry.ProductId)).ToListAsync(cancellationToken);
        return
        [
            .. from product in candidates
            join sample in Samples.Products on (product.Title, product.Image) equals (sample.Title, sample.Image)
            join entry in entries on product.Id equals entry.ProductId into history
            where IsUnchanged(product, sample, [.. history])
            orderby product.Id
            select product,
        ];
    }

    /// <summary>Returns the products that still have the SKU of a sample, or its ID with its title or picture.</summary>
    internal static async Task<List<Product>> FindAllAsync(AdminDbContext db, CancellationToken cancellationToken)
    {
        var samples = Samples.Products.ToDictionary(sample => sample.Id);
        var ids = samples.Keys.ToList();
        var products = db.Products.AsNoTracking();
        var withSku = await products.WithSkus(Samples.Products.Select(sample => sample.Sku)).ToListAsync(cancellationToken);
        var withId = await products.Where(product => ids.Contains(product.Id)).ToListAsync(cancellationToken);
        withId.RemoveAll(product => product.Title != samples[product.Id].Title && product.Image != samples[product.Id].Image);
        return [.. withSku.UnionBy(withId, product => product.Id).OrderBy(product => product.Id)];
    }

    private static bool IsUnchanged(Product product, SampleProduct sample, List<ProductRevision> history)
    {
        // After the history has expired, only the ID distinguishes a sample from a copy that a person has made.
        var creation = history.Find(entry => entry.Kind == RevisionKind.Created);
        var isSample = creation is null ? product.Id == sample.Id : creation.Actor == Samples.Actor;
        if (!isSample || history.Exists(entry => entry.Hidden || entry.Kind is RevisionKind.Deleted or RevisionKind.Restored))
            return false;

        // The version can't show this, because 'resync' also increases it.
        if (product.UpdatedAt == product.CreatedAt && history.TrueForAll(entry => entry.Actor == Samples.Actor))
            return true;

        var original = creation?.Content ?? sample.Content;
        List<ProductContent> states = [product.Content, .. history.Select(entry => entry.Content)];
        var wasMoved = states.Exists(state => state.Display.Featured != original.Display.Featured);
        return wasMoved && !product.IsHidden && states.TrueForAll(state => WithoutPlace(state) == WithoutPlace(original));
    }

    private static ProductContent WithoutPlace(ProductContent content) =>
        content with
        {
            Display = content.Display with { Featured = null },
        };
}
