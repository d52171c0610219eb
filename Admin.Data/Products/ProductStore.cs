using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Returns the content with the fields that a client has supplied. It runs while the product is locked, so a client never erases or
/// overwrites a field that it doesn't know.
/// </summary>
public delegate ProductContent ProductPatch(ProductContent current);

/// <param name="IsHidden">Whether the shop hides the product. Null keeps the visibility; a new product is then visible.</param>
public sealed record ProductUpdate(ProductPatch Patch, bool? IsHidden, string Actor);

public enum ProductChangeOutcome
{
    Done,
    NotFound,

    /// <summary>The product has changed since the caller read it.</summary>
    Stale,

    /// <summary>No product had the SKU, so one was created.</summary>
    Created,
}

/// <summary>The outcome of a change and the current product; null if it doesn't exist.</summary>
public sealed record ProductChange(ProductChangeOutcome Outcome, Product? Product);

/// <summary>
/// Changes products. All changes are made here or, for many products at once, in <see cref="ProductBatches"/>. A change writes the product,
/// its history entry and its event in one transaction. It throws <see cref="SkuInUseException"/> if another product has its SKU.
/// </summary>
public sealed class ProductStore(AdminDbContext db, TimeProvider time)
{
    /// <summary>The content to which the supplied fields of a new product are applied.</summary>
    public static readonly ProductContent Blank = new("", ProductContent.NoPicture);

    private DateTime Now => ProductJournal.GetNow(time);

    public async Task<Product> CreateAsync(
        ProductContent content,
        ulong initialLikes,
        string actor,
        CancellationToken cancellationToken,
        bool isHidden = false
    ) => (await CreateAsync([new ProductCreation(content, initialLikes, actor, isHidden)], cancellationToken))[0];

    internal Task<List<Product>> CreateAsync(
        IReadOnlyList<ProductCreation> drafts,
        CancellationToken cancellationToken,
        TransactionOptions? options = null
    ) =>
        db.InProductTransactionAsync(
            async _ =>
            {
                var now = Now;
                var products = drafts.Select(draft => Product.Create(draft.Content, draft.InitialLikes, now, draft.IsHidden)).ToList();
                // Insert the products first, because the events contain their IDs.
                await db.InsertAsync(products, cancellationToken);
                foreach (var (product, draft) in products.Zip(drafts))
                    draft.RunInRequestTrace(() => new ProductJournal(db, draft.Actor, now).AddCreated(product));
                await ProductJournal.SaveAsync(db, cancellationToken);
                await db.CountChangeAsync(cancellationToken);
                return products;
            },
            cancellationToken,
            options
        );

    /// <param name="expectedVersion">The version that the caller has read; null to change any version.</param>
    /// <param name="isHidden">Whether the shop hides the product; null to keep the visibility.</param>
    public Task<ProductChange> UpdateAsync(
        int id,
        ProductPatch patch,
        long? expectedVersion,
        string actor,
        CancellationToken cancellationToken,
        bool? isHidden = null
    ) =>
        ChangeAsync(
            id,
            HasVersion(expectedVersion),
            product => new ProductJournal(db, actor, Now).Update(product, patch(product.Content), isHidden),
            cancellationToken
        );

    /// <summary>Changes a product only if a value differs. Otherwise, it gets no version, history entry or event.</summary>
    /// <param name="condition">What the locked product must satisfy; null to change it in any state.</param>
    public Task<ProductChange> PatchAsync(
        int id,
        ProductUpdate update,
        Predicate<Product>? condition,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            id,
            condition,
            product =>
            {
                var content = update.Patch(product.Content);
                var isHidden = update.IsHidden ?? product.IsHidden;
                if (content != product.Content || isHidden != product.IsHidden)
                    new ProductJournal(db, update.Actor, Now).Update(product, content, isHidden);
            },
            cancellationToken
        );

    /// <summary>Patches the product with a SKU, or creates it. The patch must result in this SKU.</summary>
    /// <param name="condition">What the locked product must satisfy. With a condition, no product is created.</param>
    public async Task<ProductChange> PutAsync(
        string sku,
        ProductUpdate update,
        Predicate<Product>? condition,
        CancellationToken cancellationToken
    )
    {
        var key = Skus.GetKey(sku);

        // Repeats only if another transaction has given the SKU to a product, or taken it away, since the search.
        while (true)
        {
            if (await db.Products.WithSkus(sku).Select(product => (int?)product.Id).SingleOrDefaultAsync(cancellationToken) is { } id)
            {
                var change = await PatchAsync(
                    id,
                    update,
                    product => product.SkuKey == key && (condition is null || condition(product)),
                    cancellationToken
                );
                if (change.Product?.SkuKey == key)
                    return change;
            }
            else if (condition is not null)
            {
                return new ProductChange(ProductChangeOutcome.Stale, null);
            }
            else if (await TryCreateAsync(update, cancellationToken) is { } created)
            {
                return new ProductChange(ProductChangeOutcome.Created, created);
            }
        }
    }

    /// <summary>Shows or hides a product in the shop. If it is so already, nothing changes.</summary>
    /// <param name="expectedVersion">The version that the caller has read; null to change any version.</param>
    public Task<ProductChange> SetVisibilityAsync(
        int id,
        bool isHidden,
        long? expectedVersion,
        string actor,
        CancellationToken cancellationToken
    ) => PatchAsync(id, new ProductUpdate(content => content, isHidden, actor), HasVersion(expectedVersion), cancellationToken);

    /// <summary>Deletes a product. Its ID is never used again.</summary>
    public Task<ProductChange> DeleteAsync(int id, long? expectedVersion, string actor, CancellationToken cancellationToken) =>
        DeleteIfAsync(id, HasVersion(expectedVersion), actor, cancellationToken);

    /// <param name="condition">What the locked product must satisfy; null to delete it in any state.</param>
    public Task<ProductChange> DeleteIfAsync(int id, Predicate<Product>? condition, string actor, CancellationToken cancellationToken) =>
        ChangeAsync(id, condition, product => new ProductJournal(db, actor, Now).Delete(product), cancellationToken);

    private async Task<Product?> TryCreateAsync(ProductUpdate update, CancellationToken cancellationToken)
    {
        try
        {
            return await CreateAsync(update.Patch(Blank), initialLikes: 0, update.Actor, cancellationToken, update.IsHidden ?? false);
        }
        catch (SkuInUseException)
        {
            return null;
        }
    }

    private static Predicate<Product> HasVersion(long? expected) => product => expected is null || product.Version == expected;

    private Task<ProductChange> ChangeAsync(
        int id,
        Predicate<Product>? condition,
        Action<Product> change,
        CancellationToken cancellationToken
    ) =>
        db.InProductTransactionAsync(
            async _ =>
            {
                // The lock lasts until the commit, so that two changes never get the same version and no like is overwritten.
                var product = await db
                    .Products.FromSql($"SELECT * FROM product WHERE id = {id} FOR UPDATE")
                    .SingleOrDefaultAsync(cancellationToken);
                if (product is null)
                    return new ProductChange(ProductChangeOutcome.NotFound, null);

                if (condition is not null && !condition(product))
                    return new ProductChange(ProductChangeOutcome.Stale, product);

                change(product);
                await ProductJournal.SaveAsync(db, cancellationToken);
                await db.SaveChangesAsync(cancellationToken);
                return new ProductChange(ProductChangeOutcome.Done, product);
            },
            cancellationToken
        );
}
