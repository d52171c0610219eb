using ProductPlatform.Catalogue;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>A request that creates or changes a product, and the content that the product must have afterwards.</summary>
/// <param name="Kind">The name in the report.</param>
internal sealed record ProductWrite(string Kind, HttpMethod Method, string Path, HttpContent Body, ProductContent? Expected)
{
    internal static ProductWrite Create(string title) =>
        new("create", HttpMethod.Post, "/api/products", CreateOldBody(title), new ProductContent(title, TestCatalogue.Image));

    /// <summary>The route of the Python service, which must keep the details.</summary>
    internal static ProductWrite Update(int id, ProductContent current, string title) =>
        new("update", HttpMethod.Put, $"/api/products/{id}", CreateOldBody(title), current with { Title = title });

    internal static ProductWrite Delete(int id) =>
        new("delete", HttpMethod.Delete, $"/api/products/{id}", JsonContent.Create(0), Expected: null);

    /// <param name="sku">The SKU of the product to replace; null for a new product.</param>
    internal static ProductWrite PutBySku(string? sku, string title, Random random)
    {
        var content = CreateContent(title, sku, random);
        var path = $"/api/v2/products/by-sku/{Uri.EscapeDataString(content.Details.Sku!)}";
        return new("put by SKU", HttpMethod.Put, path, CreateBody(content), content);
    }

    /// <summary>Sets all details, or sometimes clears them.</summary>
    internal static ProductWrite Patch(int id, string title, Random random)
    {
        var content = random.Next(4) == 0 ? new ProductContent(title, TestCatalogue.Image) : CreateContent(title, sku: null, random);
        return new("patch", HttpMethod.Patch, $"/api/v2/products/{id}", CreateBody(content), content);
    }

    private static ProductContent CreateContent(string title, string? sku, Random random) =>
        new(title, TestCatalogue.Image)
        {
            Details = new ProductDetails
            {
                Description = $"Größe 🫖\n{title}",
                Price = random.Next(100_000) / 100m,
                FormerPrice = random.Next(3) == 0 ? random.Next(100_000) / 100m : null,
                Link = random.Next(4) == 0 ? $"mailto:{random.Next()}@shop.example" : $"https://shop.example/{random.Next()}",
                Sku = sku ?? title.Replace(' ', '/'),
                Category = $"Category {random.Next(5)}",
            },
            Display = CreateDisplay(random),
        };

    private static ProductDisplay CreateDisplay(Random random) =>
        new()
        {
            Gallery = new(Enumerable.Range(0, random.Next(Gallery.MaxCount + 1)).Select(_ => $"/photos/{random.Next()}.jpg")),
            SoldOut = random.Next(3) == 0,
            Reserved = random.Next(3) == 0,
            Featured = random.Next(3) == 0 ? random.Next(1, 13) : null,
        };

    private static JsonContent CreateOldBody(string title) => JsonContent.Create(new { title, image = TestCatalogue.Image });

    private static JsonContent CreateBody(ProductContent content)
    {
        var body = MemberSet.Known.Format(content);
        body["title"] = content.Title;
        body["image"] = content.Image;
        return JsonContent.Create(body);
    }
}
