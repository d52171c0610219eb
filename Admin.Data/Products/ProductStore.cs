using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>
/// Changes products. All changes are made here or, for many products at once, in <see cref="ProductBatches"/>. A change writes the product,
/// its history entry and its event in one transaction. It throws <see cref="SkuInUseException"/> if another product has its SKU.
/// </summary>
public sealed class ProductStore(AdminDbContext db, TimeProvider time)
{
    private static readonly ProductChange NotFound = new(ProductChangeOutcome.NotFound, null);

    private DateTime Now => ProductJournal.GetNow(time);

    public static Predicate<Product> HasVersion(long version) => product => product.Version == version;

    /// <summary>Creates a product with this context, and so in its current transaction. <see cref="ProductCreator"/> is faster under load.</summary>
    public async Task<Product> CreateAsync(ProductCreation product, CancellationToken cancellationToken) =>
        (await CreateAsync([product], cancellationToken))[0];

    /// <summary>Creates products in one transaction.</summary>
    internal Task<List<Product>> CreateAsync(IReadOnlyList<ProductCreation> drafts, CancellationToken cancellationToken) =>
        db.InProductTransactionAsync(
            async _ =>
            {
                var now = Now;
                var products = drafts.Select(draft => Product.Create(draft.Content, draft.InitialLikes, now, draft.IsHidden)).ToList();
                // Insert the products first, because the events contain their IDs.
                await db.InsertAsync(products, cancellationToken);
                var journal = new ProductJournal(db, drafts[0].Actor, now);
                foreach (var (product, draft) in products.Zip(drafts))
                    draft.RunInRequestTrace(() => journal.AddCreated(product, draft.Actor));
                await journal.FinishAsync(cancellationToken);
                return products;
            },
            cancellationToken,
            GetCreationOptions(drafts.Count)
        );

    /// <param name="condition">What the locked product must satisfy; null to change it in any state.</param>
    public Task<ProductChange> UpdateAsync(
        ProductKey key,
        ProductUpdate update,
        Predicate<Product>? condition,
        CancellationToken cancellationToken
    ) =>
        ChangeAsync(
            key,
            condition,
            update.Actor,
            (journal, product) =>
            {
                var content = update.Patch(product.Content);
                var isHidden = update.IsHidden ?? product.IsHidden;
                var differs = content != product.Content || isHidden != product.IsHidden;
                if (differs || !update.SkipsUnchanged)
                    journal.Update(product, content, isHidden, update.EarlierDeal);
            },
            cancellationToken
        );

    /// <summary>Deletes a product. Its ID is never used again.</summary>
    /// <param name="condition">What the locked product must satisfy; null to delete it in any state.</param>
    public Task<ProductChange> DeleteAsync(
        ProductKey key,
        Predicate<Product>? condition,
        string actor,
        CancellationToken cancellationToken
    ) => ChangeAsync(key, condition, actor, (journal, product) => journal.Delete(product), cancellationToken);

    /// <summary>Runs most of the code of a change, so that .NET and EF Core compile it. It changes no row, and uses no ID.</summary>
    public Task RehearseAsync(CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                // No product has the ID 0.
                await UpdateAsync(0, new ProductUpdate(content => content, Actor: ""), condition: null, token);
                var product = Product.Create(ProductContent.Empty, initialLikes: 0, Now);
                new ProductJournal(db, actor: "", Now).Update(product, product.Content with { Title = "Rehearsal" });
                return product;
            },
            cancellationToken,
            commitsIf: _ => false
        );

    /// <summary>A product that is alone in its transaction can wait for a lock as long as any other change.</summary>
    private static TransactionOptions? GetCreationOptions(int products) => products > 1 ? TransactionOptions.Group : null;

    private async Task<ProductChange> ChangeAsync(
        ProductKey key,
        Predicate<Product>? condition,
        string actor,
        Action<ProductJournal, Product> change,
        CancellationToken cancellationToken
    )
    {
        // Repeats only if another transaction has taken the SKU from the product between the search and the lock.
        while (await FindIdAsync(key, cancellationToken) is { } id)
        {
            var result = await TryChangeAsync(id, key, condition, actor, change, cancellationToken);
            if (result.Outcome != ProductChangeOutcome.NotFound || key.Id is not null)
                return result;
        }

        return NotFound;
    }

    /// <summary>Rows are locked only by ID. A lock through the index of SKUs could deadlock with a change of that SKU.</summary>
    private async Task<int?> FindIdAsync(ProductKey key, CancellationToken cancellationToken) =>
        key.Id ?? await key.Find(db.Products).Select(product => (int?)product.Id).SingleOrDefaultAsync(cancellationToken);

    private Task<ProductChange> TryChangeAsync(
        int id,
        ProductKey key,
        Predicate<Product>? condition,
        string actor,
        Action<ProductJournal, Product> change,
        CancellationToken cancellationToken
    ) =>
        db.InProductTransactionAsync(
            async _ =>
            {
                // The lock lasts until the commit, so that two changes never get the same version and no like is overwritten.
                var product = await db
                    .Products.FromSql($"SELECT * FROM product WHERE id = {id} FOR UPDATE")
                    .AsNoTracking()
                    .SingleOrDefaultAsync(cancellationToken);
                if (product is null || !key.Matches(product))
                    return NotFound;

                if (condition is not null && !condition(product))
                    return new ProductChange(ProductChangeOutcome.Stale, product);

                var journal = new ProductJournal(db, actor, Now);
                change(journal, product);
                await journal.FinishAsync(cancellationToken);
                return new ProductChange(ProductChangeOutcome.Done, product);
            },
            cancellationToken
        );
}
