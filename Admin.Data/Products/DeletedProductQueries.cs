namespace Admin.Data.Products;

public static class DeletedProductQueries
{
    /// <summary>The products whose history ends with their deletion.</summary>
    public static IQueryable<Product> DeletedProducts(this AdminDbContext db) =>
        db
            .ProductHistory.AsNoTracking()
            .Where(entry =>
                entry.Kind == RevisionKind.Deleted
                && !db.ProductHistory.Any(later => later.ProductId == entry.ProductId && later.Version > entry.Version)
            )
            .Select(entry => new Product
            {
                Id = entry.ProductId,
                Content = entry.Content,
                // A query can filter and sort only by the columns that are named here.
                Title = entry.Title,
                Price = entry.Price,
                Category = entry.Category,
                AttributesJson = entry.AttributesJson,
                SoldOut = entry.SoldOut,
                Reserved = entry.Reserved,
                ReservedAt = entry.ReservedAt,
                SoldAt = entry.SoldAt,
                DealPrice = entry.DealPrice,
                Featured = entry.Featured,
                HadDetails = entry.HadDetails,
                Likes = entry.Likes,
                Version = entry.Version,
                UpdatedAt = entry.ChangedAt,
            });
}
