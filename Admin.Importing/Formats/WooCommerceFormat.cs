using System.Text.RegularExpressions;
using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Formats;

/// <summary>The export of WooCommerce (class-wc-product-csv-exporter.php). It translates the headings, but not the types.</summary>
internal sealed partial class WooCommerceFormat(TableLocation table, ImportSettings settings) : ImportFormat(table, settings)
{
    private static readonly Vocabulary Type = new("type, Typ, tipo, rodzaj, タイプ");
    private static readonly Vocabulary Types = new("simple, variable, variation, grouped, external");
    private static readonly Vocabulary Parent = new(
        "parent, übergeordnetes Produkt, übergeordnet, superior, padre, produit parent",
        "genitore, ascendente, hoofd, element nadrzędny, förälder, 親"
    );

    // Few other programs have these headings.
    private static readonly Vocabulary Specific = new(
        "is featured, visibility in catalog, visibility in catalogue, date sale price starts, date sale price ends, tax status",
        "backorders allowed, sold individually, allow customer reviews, purchase note, grouped products, upsells, cross-sells, attribute 1 name",
        "ist hervorgehoben, Sichtbarkeit im Katalog, Steuerstatus, visibilidad en el catálogo, visibilité dans le catalogue",
        "está destacado, estado del impuesto, vendido individualmente, mis en avant, état de la TVA, vendre individuellement"
    );

    private static readonly Vocabulary Typical = new(
        "published, short description, regular price, sale price, in stock, tax class, categories, images, parent, external URL, button text",
        "veröffentlicht, Kurzbeschreibung, regulärer Preis, Angebotspreis, Kategorien, Bilder, übergeordnetes Produkt",
        "publicado, descripción corta, precio normal, precio rebajado, categorías, imágenes, superior",
        "publié, description courte, tarif régulier, tarif promo"
    );

    private static readonly Vocabulary Common = new(
        "ID, type, SKU, name, description, stock, tags, position, Typ, Artikelnummer, Beschreibung, tipo, nombre, descripción, UGS, nom"
    );

    private readonly int? _typeColumn = FindTypes(table);
    private readonly int? _parentColumn = table.FindColumn(Parent);
    private readonly int? _idColumn = table.FindColumn(ProductField.Id.Headings);
    private readonly int? _skuColumn = FindColumn(table, ProductField.Sku);
    private readonly int? _titleColumn = FindColumn(table, ProductField.Title);
    private readonly WooCommerceAttributes _attributes = new(table);

    public override FormatKind Kind => FormatKind.WooCommerce;

    public override bool BeginsWithVariant => false;

    public override IEnumerable<int> StructureColumns => new[] { _typeColumn, _parentColumn }.OfType<int>();

    internal static bool Recognizes(TableLocation table)
    {
        if (table.Headings.Count(Specific.Contains) > 1 || FindTypes(table) is not null)
            return true;

        if (!table.Headings.All(IsOwnHeading))
            return false;

        var descriptions = table.GetSamples(table.FindColumn(ProductField.Description.Headings));
        return table.Headings.Count(heading => !Common.Contains(heading)) > 1
            || table.Headings.Any(Specific.Contains)
            || descriptions.Any(text => text.Contains(@"\n", StringComparison.Ordinal));
    }

    /// <summary>The short description is used if the long one is empty.</summary>
    public override int[] FindColumns(ProductField field) =>
        field == ProductField.Description && FindCandidates(field) is [var best, var other, ..] ? [other, best] : base.FindColumns(field);

    public override bool IsOwnColumn(int column) => IsOwnHeading(Table.Header[column].Text);

    public override AttributeColumn DescribeAttribute(int column, string heading) =>
        _attributes.Describe(base.DescribeAttribute(column, heading));

    public override IEnumerable<string> SplitValues(string line) => SplitList(line);

    public override bool IsVariant(SheetRow row) =>
        row[_typeColumn].IsEmpty ? !row[_parentColumn].IsEmpty : row[_typeColumn].Text.StartsWith("variation", StringComparison.Ordinal);

    /// <summary>A variation names its product by the SKU or the ID. Its title is that of the product, followed by its attributes.</summary>
    public override string[] GetParentKeys(SheetRow variant)
    {
        var parent = variant[_parentColumn].Text.Trim();
        var keyColumn = parent.StartsWith("id:", StringComparison.Ordinal) ? _idColumn : _skuColumn;
        if (parent.Length > 0 && keyColumn is not null)
            return [parent];

        var title = variant[_titleColumn].Text.Trim();
        var name = title.LastIndexOf(" - ", StringComparison.Ordinal) is > 0 and var end ? title[..end] : title;
        return name.Length > 0 ? [$"title:{name}"] : [];
    }

    public override string[] GetKeys(SheetRow product) =>
        [product[_skuColumn].Text.Trim(), $"id:{product[_idColumn].Text.Trim()}", $"title:{product[_titleColumn].Text.Trim()}"];

    public override string RemoveGuards(string text) => text is ['\'', '=' or '+' or '-' or '@' or '\t' or '\r', ..] ? text[1..] : text;

    /// <summary>A stored text with the escapes of the file is no match: the import corrects it.</summary>
    public override bool Repeats(string cell, string stored) => false;

    /// <summary>A cell lists all categories.</summary>
    public override CategoryCell ReadCategory(string heading, string text) => new(CellLists.GetPath(SplitList(text, maxCount: 2).First()));

    /// <summary>The value 2 means that a product waits for a review.</summary>
    public override bool? IsVisible(string text) => text == "2" ? false : base.IsVisible(text);

    protected override string ToPlainText(ProductField field, string text) =>
        field == ProductField.Description ? ConvertHtml(UnescapeLineBreaks(text), hasOwnLines: true) : base.ToPlainText(field, text);

    /// <summary>The commas within the items of a list are escaped.</summary>
    /// <param name="maxCount">0 for all items.</param>
    private static IEnumerable<string> SplitList(string text, int maxCount = 0) =>
        ListSeparator.Split(text, maxCount).Select(item => item.Replace(@"\,", ",", StringComparison.Ordinal));

    private static bool IsOwnHeading(string heading) => Specific.Contains(heading) || Typical.Contains(heading) || Common.Contains(heading);

    private static int? FindColumn(TableLocation table, ProductField field) =>
        table.FindColumn(field.Headings) ?? table.FindColumn(field.LikelyHeadings);

    /// <summary>In a language whose headings aren't known, only the values show which column has the types.</summary>
    private static int? FindTypes(TableLocation table)
    {
        var isOtherLanguage = table.FindColumn(ProductField.Title.Headings) is null;
        var columns = isOtherLanguage ? table.Header.Cells.Select(cell => cell.Column) : table.FindColumns(Type).Take(1);
        return columns.Where(column => HasTypes(table, column)).Cast<int?>().FirstOrDefault();
    }

    /// <summary>A cell lists types, such as "variation, virtual".</summary>
    private static bool HasTypes(TableLocation table, int column)
    {
        var types = table.GetSamples(column).Select(text => text.Split(',', 2)[0]).ToList();
        return 2 * types.Count(type => Types.Contains(type) && char.IsLower(type[0])) > types.Count;
    }

    /// <summary>A line break is written as \n, and these two characters as \\n. A carriage return stays in front of it.</summary>
    private static string UnescapeLineBreaks(string text) =>
        string.Join(@"\n", text.Split(@"\\n").Select(part => LineBreak.Replace(part, "\n")));

    [GeneratedRegex(@"(?<!\\),", RegexOptions.None, 5000)]
    private static partial Regex ListSeparator { get; }

    [GeneratedRegex(@"\r?\\n", RegexOptions.None, 5000)]
    private static partial Regex LineBreak { get; }
}
