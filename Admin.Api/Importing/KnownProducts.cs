using ProductPlatform.Catalogue;

namespace Admin.Api.Importing;

/// <summary>The part of the catalogue that a table can refer to.</summary>
internal sealed class KnownProducts(IReadOnlyList<Product> products)
{
    private readonly Dictionary<int, Product> _byId = products.ToDictionary(product => product.Id);

    private readonly Dictionary<string, Product> _bySku = products
        .Where(product => product.Sku is not null)
        .DistinctBy(product => Skus.GetKey(product.Sku!))
        .ToDictionary(product => Skus.GetKey(product.Sku!));

    private readonly ILookup<string, Product> _byTitle = products.ToLookup(product => GetTitleKey(product.Title));

    internal IReadOnlyList<Product> Products => products;

    /// <summary>The addresses of uploaded photos by their file names, and of copied ones by their origins.</summary>
    internal IReadOnlyDictionary<string, string> Photos { get; init; } = new Dictionary<string, string>();

    /// <summary>The addresses in the table that lead to uploaded pictures of this shop, although it doesn't have them.</summary>
    internal IReadOnlySet<string> MissingPhotos { get; init; } = new HashSet<string>();

    /// <summary>The keys of the handles by the IDs of their products.</summary>
    internal IReadOnlyDictionary<int, string> Handles { get; init; } = new Dictionary<int, string>();

    /// <summary>The categories of the whole catalogue, if the table has a column for them.</summary>
    internal IReadOnlyList<string> Categories { get; init; } = [];

    /// <summary>Returns the texts as which a cell can be stored. The routes of the Python services don't change line breaks.</summary>
    internal static IEnumerable<string> GetStoredForms(string text) =>
        TextRule.Clean(text) switch
        {
            null => [],
            var cleaned when cleaned == text => [text],
            var cleaned => [text, text.Trim(), cleaned],
        };

    internal static string GetTitleKey(string title) => TextRule.Clean(title)?.ToUpperInvariant() ?? "";

    internal Product? FindById(int? id) => id is null ? null : _byId.GetValueOrDefault(id.Value);

    internal Product? FindBySku(string sku) =>
        _bySku.Count == 0
            ? null
            : GetStoredForms(sku).Select(form => _bySku.GetValueOrDefault(Skus.GetKey(form))).OfType<Product>().FirstOrDefault();

    /// <summary>Returns the products with a title, regardless of its case.</summary>
    internal IEnumerable<Product> FindByTitle(string title) => _byTitle[GetTitleKey(title)];
}
