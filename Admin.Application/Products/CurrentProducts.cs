namespace Admin.Application.Products;

public static class CurrentProducts
{
    public static Task<bool> AnyAsync(AdminDbContext db, IReadOnlyCollection<int> ids, CancellationToken cancellationToken) =>
        db.Products.AnyAsync(product => ids.Contains(product.Id), cancellationToken);

    /// <summary>Reads the current values of products, to compare them with a change.</summary>
    public static Task<Dictionary<int, ProductEdit>> ReadAsync(
        AdminDbContext db,
        IReadOnlyCollection<int> ids,
        CancellationToken cancellationToken
    ) =>
        db
            .Products.AsNoTracking()
            .Where(product => ids.Contains(product.Id))
            .ToDictionaryAsync(product => product.Id, ProductEdit.From, cancellationToken);
}
