using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Formats;

/// <summary>The columns of an export: those of the fields, one for each name of an attribute, and then the private ones.</summary>
public sealed class ExportColumns(IReadOnlyList<ProductField> fields, IReadOnlyList<string> attributes)
{
    /// <summary>An import reads a file with this many, also after <see cref="ExportFormat.Reason"/> was added.</summary>
    public static readonly int MaxAttributes = SheetLimits.MaxColumns - ProductField.All.Count - PrivateField.All.Count - 1;

    public static readonly ExportColumns Basic = new([ProductField.Id, ProductField.Title, ProductField.Image, ProductField.Likes], []);

    private readonly Dictionary<string, int> _places = attributes
        .Index()
        .ToDictionary(name => Category.GetKey(name.Item), name => name.Index);

    private PrivateField[] PrivateFields { get; init; } = [];

    private ShopCalendar Calendar { get; init; } = ShopCalendar.Utc;

    public bool CanBeImported => attributes.Count <= MaxAttributes;

    /// <summary>Returns all columns that some products need. A name has the spelling that most of them have.</summary>
    public static async Task<ExportColumns> FindAsync(
        IAsyncEnumerable<ProductAttributes> products,
        ShopIdentity shop,
        CancellationToken cancellationToken
    )
    {
        var spellings = await products.SelectMany(product => product.Names).CountBy(name => name).ToListAsync(cancellationToken);
        var names = spellings
            .GroupBy(spelling => Category.GetKey(spelling.Key), (_, same) => new UsedText(same.ToDictionary()).Text)
            .Order(NameOrder.For(shop));
        return new ExportColumns(ProductField.All, shop.OrderAttributes(names, name => name));
    }

    /// <summary>Appends the private columns for a shop of single pieces, and for one that has notes.</summary>
    public ExportColumns WithPrivateValues(ShopIdentity shop, bool hasNotes) =>
        new(fields, attributes)
        {
            PrivateFields = shop.SinglePieces || hasNotes ? [.. PrivateField.All.Where(field => field.IsUsedBy(shop))] : [],
            Calendar = ShopCalendar.For(shop),
        };

    public string[] GetHeadings() =>
        [
            .. fields.Select(field => field.Name),
            .. attributes.Select(name => AttributeField.Prefix + name),
            .. PrivateFields.Select(field => field.Name),
        ];

    /// <summary>Returns the row of a workbook.</summary>
    public object[] GetCells(ProductSnapshot product) =>
        [
            .. fields.Select(field => field.Export(product)),
            .. GetAttributes(product),
            .. PrivateFields.Select(field => field.Read(GetValues(field, product), Calendar) ?? ""),
        ];

    /// <summary>Returns the row of a CSV file.</summary>
    public string[] GetTexts(ProductSnapshot product) =>
        [
            .. fields.Select(field => field.ExportText(product)),
            .. GetAttributes(product),
            .. PrivateFields.Select(field => field.Format(GetValues(field, product), Calendar)),
        ];

    /// <summary>A reservation and a sale share the stored price, but not the column.</summary>
    private static PrivateValues GetValues(PrivateField field, ProductSnapshot product) =>
        field.AppliesTo(product.Content) ? product.Private : PrivateValues.None;

    private string[] GetAttributes(ProductSnapshot product)
    {
        string[] cells = [.. Enumerable.Repeat("", attributes.Count)];
        foreach (var (name, values) in cells.Length == 0 ? ProductAttributes.Empty : product.Content.Details.Attributes)
        {
            if (_places.TryGetValue(Category.GetKey(name), out var place))
                cells[place] = AttributeTexts.Join(values);
        }

        return cells;
    }
}
