using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Formats;

/// <summary>Shopify's product file. It has one row for each variant and picture, and only the first row of a product has all values.</summary>
internal sealed class ShopifyFormat(TableLocation table, ImportSettings settings) : ImportFormat(table, settings)
{
    private static readonly Vocabulary Handle = new("URL handle, handle");
    private static readonly Vocabulary Type = new("type, product type, custom product type");
    private static readonly Vocabulary Category = new("product category, standardized product type, category");
    private static readonly Vocabulary Title = new("title");
    private static readonly Vocabulary Options = new("option");
    private static readonly Vocabulary PicturePosition = new("image position");

    private static readonly Vocabulary Typical = new(
        "URL handle, body HTML, image src, image position, image alt text, product image URL, published on online store, gift card",
        "option1 name, option1 value, variant SKU, variant price, variant compare at price, variant grams, variant barcode, variant image",
        "variant inventory qty, variant inventory tracker, variant inventory policy, variant fulfillment service, variant taxable"
    );

    // Shopify has these headings, but ordinary sheets have them too.
    private static readonly Vocabulary Common = new(
        "handle, title, vendor, type, tags, published, status, product category, SEO title, SEO description"
    );

    private readonly int? _titleColumn = table.FindColumn(ProductField.Title.Headings);

    public override FormatKind Kind => FormatKind.Shopify;

    public override int? HandleColumn { get; } = table.FindColumn(Handle);

    public override int? PicturePositionColumn { get; } = table.FindColumn(PicturePosition);

    public override IEnumerable<int> StructureColumns => Table.FindColumns(PicturePosition);

    public override char? DecimalSeparator => '.';

    public override bool HasSkusOfVariants => true;

    internal static bool Recognizes(TableLocation table)
    {
        var typical = table.Headings.Count(Typical.Contains);
        var hasOnlyItsHeadings = table.Headings.All(heading => Typical.Contains(heading) || Common.Contains(heading));
        if (table.FindColumn(Handle) is not { } handle)
            return typical > 0 && (hasOnlyItsHeadings || (typical > 1 && table.FindColumn(Title) is not null));

        return typical > 0 || HasHandles(table, handle, hasOnlyItsHeadings);
    }

    /// <summary>The type is the shop's own category, so it wins over the category, which is from a standard list.</summary>
    public override int[] FindColumns(ProductField field) =>
        field == ProductField.Category
            ? [.. new[] { Table.FindColumn(Category), Table.FindColumn(Type) }.OfType<int>()]
            : base.FindColumns(field);

    /// <summary>The other prices are for comparison or for other countries, so there is nothing to choose.</summary>
    public override int[] FindCandidates(ProductField field) =>
        field == ProductField.Visible ? base.FindCandidates(field) : [.. base.FindCandidates(field).Take(1)];

    public override bool IsOwnColumn(int column) =>
        Table.Header[column].Text is var heading && (Typical.Contains(heading) || Common.Contains(heading) || Options.OccursIn(heading));

    public override AttributeColumn DescribeAttribute(int column, string heading) =>
        ShopifyAttributes.Describe(Table, base.DescribeAttribute(column, heading));

    public override bool IsVariant(SheetRow row) =>
        HandleColumn is null
        && _titleColumn is not null
        && row[_titleColumn].IsEmpty
        && Table.Samples is [var first, ..]
        && row.Number > first.Number;

    /// <summary>The names of standard categories contain commas.</summary>
    public override CategoryCell ReadCategory(string heading, string text) => new(CellLists.GetPath(text));

    /// <summary>A pan can have a handle too. Shopify makes its handles from the titles, and gives each to one product.</summary>
    private static bool HasHandles(TableLocation table, int column, bool hasOnlyItsHeadings)
    {
        var title = table.FindColumn(ProductField.Title.Headings);
        var rows = table
            .Samples.Where(row => !row[column].IsEmpty)
            .Select(row => (Handle: row[column].Text.Trim(), Title: row[title].Text))
            .ToList();
        if (rows.Count == 0 || rows.Exists(row => row.Handle.Contains(' ')))
            return false;

        var products = rows.FindAll(row => row.Title.Length > 0).Distinct().ToList();
        if (products.DistinctBy(row => row.Handle).Count() < products.Count)
            return false;

        var fromTitles = products.Count(row => new Vocabulary(row.Title.Replace(',', ' ')).Contains(row.Handle));
        var hasVariants = products.Count < rows.Count && rows.Exists(row => row.Title.Length == 0);
        return (fromTitles > 0 && 2 * fromTitles >= products.Count)
            || (hasOnlyItsHeadings && (hasVariants || rows.Exists(row => row.Handle.Contains('-'))));
    }
}
