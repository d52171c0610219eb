using Admin.Api.Fields;
using Admin.Api.Spreadsheets;

namespace Admin.Api.Importing;

/// <summary>Assigns the columns of a table to the fields of a product, by their headings or by the user's choice.</summary>
internal sealed class ColumnMap
{
    /// <summary>The additional column in a file of skipped rows. An import ignores it.</summary>
    internal const string Reason = "reason";

    private static readonly Vocabulary HandleHeadings = new("handle, URL handle, handle ID");
    private static readonly Vocabulary ParentHeadings = new(
        "parent, übergeordnetes Produkt, übergeordnet, superior, padre, produit parent"
    );
    private static readonly Vocabulary ShopifyTypeHeadings = new("type, product type, custom product type");

    private readonly Dictionary<ProductField, int[]> _columns;
    private readonly HashSet<int> _used;
    private readonly bool _isEscaped;

    /// <exception cref="SpreadsheetException">It isn't clear which of two columns is meant.</exception>
    internal ColumnMap(SheetRow header, IReadOnlyDictionary<ProductField, int>? chosen = null)
    {
        Header = header;
        HandleColumn = Find(HandleHeadings);
        ParentColumn = Find(ParentHeadings);
        var names = Array.ConvertAll(header.Cells, cell => cell.Text.Trim().ToLowerInvariant());
        var hasOwnNames = names.Contains("title") && names.Contains("image");
        IsExport =
            hasOwnNames
            && names.Contains("id")
            && (names.Contains("likes") || names is ["id", "title", "image", "visible", "description", "price", "link", ..]);
        // Any program can have columns such as "price", so they don't show that the IDs of a file are ours.
        var ownFields = ProductField.All.Where(field => IsExport || field is not DetailField);
        IsExact = chosen is null && hasOwnNames && names.All(name => name == Reason || ownFields.Any(field => field.Name == name));
        if (IsExact && names.Distinct().Count() < names.Length)
            throw new SpreadsheetException(T("Two columns have the same name. Rename one of them."));

        var isText = header.ValueCount is not null;
        _isEscaped = isText && (IsExport || names is ["id", "title", "image", ..] or [.., Reason]);
        _columns = ProductField.All.ToDictionary(field => field, field => Assign(field, chosen));
        if (chosen is null && !IsExact && !IsExport)
            _columns[ProductField.Id] = [];

        _used = [.. _columns.Values.SelectMany(columns => columns)];
        IdColumn = Find(ProductField.Id) ?? Find(ProductField.Id.Headings);
    }

    internal SheetRow Header { get; }

    /// <summary>Whether all columns are those of an export.</summary>
    internal bool IsExact { get; }

    /// <summary>Whether the file is an export, in which the user may have added or deleted columns.</summary>
    internal bool IsExport { get; }

    /// <summary>The column in which Shopify names the product of each variant.</summary>
    internal int? HandleColumn { get; }

    /// <summary>The column in which WooCommerce names the product of each variant.</summary>
    internal int? ParentColumn { get; }

    /// <summary>The column with IDs, which can be those of another program.</summary>
    internal int? IdColumn { get; }

    /// <summary>Whether the IDs mean products here, because the file is an export or the user chose the column.</summary>
    internal bool HasOwnIds => Find(ProductField.Id) is not null;

    /// <summary>Returns the columns with these headings, the best one first. A remark, as in "Title (required)", makes a heading worse.</summary>
    internal static int[] FindColumns(SheetRow header, Vocabulary headings) =>
        [
            .. header
                .Cells.Select(cell => (cell.Column, Parts: cell.Text.Split(['(', '['], 2), cell.Text))
                .Select(cell =>
                    (cell.Column, HasRemark: cell.Parts.Length > 1, Rank: headings.FindRank(cell.Text) ?? headings.FindRank(cell.Parts[0]))
                )
                .Where(cell => cell.Rank is not null)
                .OrderBy(cell => (cell.HasRemark, cell.Rank))
                .Select(cell => cell.Column),
        ];

    internal int? Find(Vocabulary headings) => FindColumns(Header, headings) is [var best, ..] ? best : null;

    internal int? Find(ProductField field) => _columns[field] is [var best, ..] ? best : null;

    internal IReadOnlyList<int> GetColumns(ProductField field) => _columns[field];

    internal bool IsUsed(int column) => _used.Contains(column);

    internal bool IsReason(int column) => !IsUsed(column) && Header[column].Text.Trim().Equals(Reason, StringComparison.OrdinalIgnoreCase);

    internal string GetHeading(int column) =>
        Header[column].IsEmpty ? T("Column {0}", column + 1) : Excerpt.From(Header[column].Text.Trim());

    internal string Read(SheetRow row, ProductField field) => Read(row[Find(field)], field);

    internal string Read(Cell cell, ProductField field) => Unescape(field.Read(cell)).Trim();

    /// <summary>Removes the apostrophes that the dashboard's CSV files have before formulas.</summary>
    internal string Unescape(string text) => _isEscaped ? Csv.Unescape(text) : text;

    private int[] Assign(ProductField field, IReadOnlyDictionary<ProductField, int>? chosen)
    {
        var found = FindColumns(Header, field.Headings);
        int[] recognized = field.CombinesColumns ? found : [.. found.Take(1)];
        // WooCommerce has a short description, which is used if the long one is empty.
        if (field == ProductField.Description && ParentColumn is not null && found is [var best, var other, ..])
            recognized = [other, best];

        // The last filled column wins. In Shopify, the type is the shop's own category, and the category is from a standard list.
        if (field == ProductField.Category && HandleColumn is not null && Find(ShopifyTypeHeadings) is { } type)
            recognized = [.. recognized, type];

        if (chosen is null)
            return recognized;

        if (!chosen.TryGetValue(field, out var column))
            return [];

        // The form names combined columns by the first of them.
        return recognized is [var first, ..] && first == column ? recognized : [column];
    }
}
