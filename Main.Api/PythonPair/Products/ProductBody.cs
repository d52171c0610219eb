namespace Main.Api.PythonPair.Products;

// The shape of the Flask service. Clients rely on its bytes, so it never changes.

/// <summary>A product in the response. Existing clients expect the properties in alphabetical order and no likes.</summary>
internal sealed record ProductBody(int Id, string Image, string Title)
{
    internal static IQueryable<ProductBody> After(MainDbContext db, int id) =>
        db.ProductsAfter(id).Select(product => new ProductBody(product.Id, product.Image, product.Title));
}
