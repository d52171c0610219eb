using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Planning;

/// <param name="LastImport">The last change by an import since the export.</param>
public sealed record ExportedState(ProductSnapshot Product, ImportedChange? LastImport = null);

public sealed record ImportedChange(ProductSnapshot Before, ProductSnapshot After);

/// <summary>The part of the catalogue that a table can refer to.</summary>
public sealed class KnownProducts(IReadOnlyList<ProductSnapshot> products)
{
    private readonly Dictionary<int, ProductSnapshot> _byId = products.ToDictionary(product => product.Id);

    private readonly Dictionary<string, ProductSnapshot> _bySku = products
        .Where(product => product.Content.Details.Sku is not null)
        .DistinctBy(product => SkuKeys.From(product.Content.Details.Sku!))
        .ToDictionary(product => SkuKeys.From(product.Content.Details.Sku!));

    private readonly ILookup<string, ProductSnapshot> _byTitle = products.ToLookup(product => GetTitleKey(product.Content.Title));

    public IReadOnlyList<ProductSnapshot> Products => products;

    /// <summary>The addresses of uploaded photos by their file names, and of copied ones by their origins.</summary>
    public IReadOnlyDictionary<string, string> Photos { get; init; } = new Dictionary<string, string>();

    /// <summary>The addresses in the table that lead to uploaded pictures of this shop, although it doesn't have them.</summary>
    public IReadOnlySet<string> MissingPhotos { get; init; } = new HashSet<string>();

    /// <summary>The keys of the handles by the IDs of their products.</summary>
    public IReadOnlyDictionary<int, string> Handles { get; init; } = new Dictionary<int, string>();

    /// <summary>The categories of the whole catalogue, if the table has a column for them.</summary>
    public IReadOnlyList<string> Categories { get; init; } = [];

    /// <summary>The attributes of the whole catalogue, if the table has columns for some.</summary>
    public AttributeDirectory Attributes { get; init; } = AttributeDirectory.Empty;

    /// <summary>What products were like when the table was exported, if they have another version now.</summary>
    public IReadOnlyDictionary<int, ExportedState> Earlier { get; set; } = new Dictionary<int, ExportedState>();

    /// <summary>Returns the texts as which a cell can be stored. The routes of the Python services don't change line breaks.</summary>
    public static IEnumerable<string> GetStoredForms(string text) =>
        TextRule.Clean(text) switch
        {
            null => [],
            var cleaned when cleaned == text => [text],
            var cleaned => [text, text.Trim(), cleaned],
        };

    public static string GetTitleKey(string title) => TextRule.Clean(title)?.ToUpperInvariant() ?? "";

    public ProductSnapshot? FindById(int? id) => id is null ? null : _byId.GetValueOrDefault(id.Value);

    /// <summary>Returns the version in which the product of a row was exported; null if the row isn't from an export of this product.</summary>
    public long? FindExportedVersion(ProductRow row) =>
        row.Revision.Length > 0 && FindById(row.Id) is { } product ? RevisionField.FindVersion(row.Revision, product) : null;

    /// <summary>Returns the product of a row as it was exported; null if that isn't known.</summary>
    public ExportedState? FindExported(ProductRow row) =>
        FindExportedVersion(row) is { } version && FindById(row.Id) is { } product
            ? (product.Version == version ? new ExportedState(product) : Earlier.GetValueOrDefault(product.Id))
            : null;

    public ProductSnapshot? FindBySku(string sku) =>
        _bySku.Count == 0
            ? null
            : GetStoredForms(sku).Select(form => _bySku.GetValueOrDefault(SkuKeys.From(form))).OfType<ProductSnapshot>().FirstOrDefault();

    /// <summary>Returns the products with a title, regardless of its case.</summary>
    public IEnumerable<ProductSnapshot> FindByTitle(string title) => _byTitle[GetTitleKey(title)];
}
