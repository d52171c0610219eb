using Main.Data.Browsing;
using ProductPlatform.Search;

namespace Main.Api.Catalogue.Memory;

/// <summary>Reads products once for the snapshot, the descriptions and the titles. They get their content while there is memory for it.</summary>
/// <param name="previous">The snapshot that is in use. The new one shares unchanged content with it.</param>
internal sealed class CatalogueBuilder(long maxContentBytes, CatalogueSnapshot previous)
{
    /// <summary>With thousands, a complete read under load needs over 100 MiB more at its peak.</summary>
    private const int RowsPerQuery = 250;

    /// <summary>The products of a category share one string.</summary>
    private readonly Dictionary<string, string> _categories = [];
    private readonly AttributeValuePool _values = new();
    private long _freeBytes;

    internal CatalogueSnapshot Snapshot { get; set; } = CatalogueSnapshot.Empty;

    internal DescriptionList Descriptions { get; set; } = DescriptionList.Empty;

    /// <summary>Adds all products, the newest first, and returns their titles.</summary>
    internal async IAsyncEnumerable<TitleRow> AddAllAsync(MainDbContext db)
    {
        _freeBytes = maxContentBytes;
        var newest = int.MaxValue;
        while (true)
        {
            var query = db.ProductsDownFrom(newest).Take(RowsPerQuery);
            var products = await (_freeBytes > 0 || !Descriptions.IsFull ? query : query.WithoutTexts()).ToListAsync();
            foreach (var title in Apply(products, gone: []))
                yield return title;
            if (products.Count < RowsPerQuery)
                yield break;

            newest = products[^1].Id - 1;
        }
    }

    /// <summary>Reads some products again, and returns their titles.</summary>
    internal async Task<List<TitleRow>> ReplaceAsync(MainDbContext db, IEnumerable<int> changed)
    {
        List<TitleRow> titles = [];
        foreach (var ids in changed.Chunk(RowsPerQuery))
        {
            _freeBytes = maxContentBytes - Snapshot.ContentBytes + Snapshot.Find(ids).Sum(old => PackedContent.GetSize(old.Content));
            var products = await db.VisibleProducts(ids).AsNoTracking().ToListAsync();
            titles.AddRange(Apply(products, gone: [.. ids.Except(products.Select(product => product.Id))]));
        }

        return titles;
    }

    private IEnumerable<TitleRow> Apply(List<Product> products, List<int> gone)
    {
        var texts = products.ConvertAll(row => new DescriptionRow(row.Id, ListWords(row), row.Description));
        Snapshot = Snapshot.With(products.ConvertAll(CreateListing), gone);
        Descriptions = Descriptions.With(texts, gone);
        return texts.Select(row => new TitleRow(row.Id, row.Title)).Concat(gone.Select(id => new TitleRow(id, Title: null)));
    }

    /// <summary>Returns the text in which a search finds any part of a word.</summary>
    private static string ListWords(Product product) =>
        string.Join(
            ' ',
            [product.Title, product.Sku, product.Category, .. product.Content.Details.Attributes.SelectMany(attribute => attribute.Values)]
        );

    private Listing CreateListing(Product product) =>
        new()
        {
            Id = product.Id,
            Likes = product.Likes,
            Price = product.Price,
            Featured = product.Featured,
            IsSoldOut = product.SoldOut,
            IsAvailable = !product.SoldOut && !product.Reserved,
            Category = Share(product.Category),
            Attributes = _values.Share(product.Content.Details.Attributes),
            ChangedAt = product.ChangedAt,
            PublishedAt = product.PublishedAt,
            Content = _freeBytes > 0 ? Pack(product) : null,
        };

    private byte[]? Pack(Product product)
    {
        var packed = PackedContent.Pack(product.Content);
        _freeBytes -= PackedContent.GetSize(packed);
        if (_freeBytes < 0)
            return null;

        return previous.Find(product.Id)?.Content is { } known && known.AsSpan().SequenceEqual(packed) ? known : packed;
    }

    private string? Share(string? category) =>
        category is null || _categories.TryAdd(category, category) ? category : _categories[category];
}
