using System.Text.RegularExpressions;
using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Formats;

/// <summary>A table that a person or any other program has written.</summary>
internal sealed partial class PlainFormat(TableLocation table, ImportSettings settings) : ImportFormat(table, settings)
{
    private static readonly Vocabulary HandleHeadings = new("handle ID");
    private static readonly Vocabulary SlugHeadings = new("identificador de URL, identificador URL");
    private static readonly Vocabulary RowTypeHeadings = new("field type");
    private static readonly Vocabulary FeedHeadings = new("image link, availability, Google product category");

    // Some programs mean this by the type of a product.
    private static readonly Vocabulary TechnicalTypes = new(
        "simple, configurable, variable, grouped, bundle, virtual, downloadable, physical, digital, service, consumable, storable product, goods"
    );

    private static readonly Vocabulary Option = new("option, variant, variation, propiedad, variação");

    private readonly int? _titleColumn = table.FindColumn(ProductField.Title.Headings);
    private readonly HashSet<int> _optionColumns =
    [
        .. from cell in table.Header.Cells
        where Option.OccursIn(cell.Text) && !table.GetSamples(cell.Column).Any(text => StateWords.IsVisible(text) == false)
        select cell.Column,
    ];

    public override FormatKind Kind => FormatKind.Plain;

    public override int? HandleColumn { get; } =
        table.FindColumn(HandleHeadings) ?? table.FindColumn(SlugHeadings) ?? FindForeignKeys(table);

    public override IEnumerable<int> StructureColumns => _optionColumns.Concat(Table.FindColumns(RowTypeHeadings));

    /// <summary>Wix names the kind of each row, and gives each variant a row of its own.</summary>
    public override bool BeginsWithVariant { get; } = table.FindColumn(RowTypeHeadings) is null;

    public override bool HasReadableHandles(int column) =>
        column != Table.FindColumn(HandleHeadings) && !Table.GetSamples(column).Any(GeneratedKey.IsMatch);

    /// <summary>An empty column loses against a filled one, and the numbers of categories lose against their names.</summary>
    public override int[] FindCandidates(ProductField field)
    {
        var columns = base.FindCandidates(field).AsEnumerable();
        if (field == ProductField.Category)
            columns = columns.Where(column => !HasTechnicalTypes(column) && !HasCategoryCodes(column));

        // A program can have a rarely used attribute with such a heading.
        if (field == ProductField.Title && Table.Samples is [var first, ..])
            columns = columns.Where(column => column == _titleColumn || !first[column].IsEmpty || IsMostlyFilled(column));

        return field is PriceField or VisibleField or SoldOutField
            ? [.. columns]
            :
            [
                .. columns.OrderBy(column =>
                    !Table.GetSamples(column).Any(text => field != ProductField.Category || !text.All(char.IsAsciiDigit))
                ),
            ];
    }

    /// <summary>Many programs write the title only once, and below it the other sizes or colours.</summary>
    public override bool IsVariant(SheetRow row) =>
        HandleColumn is null
        && _titleColumn is not null
        && row[_titleColumn].IsEmpty
        && Table.Samples is [var first, ..]
        && !first[_titleColumn].IsEmpty
        && row.Cells.Any(cell => _optionColumns.Contains(cell.Column));

    /// <summary>Finds the IDs of a product feed, and other IDs that can't be ours. They identify products as a handle does.</summary>
    private static int? FindForeignKeys(TableLocation table)
    {
        var column = table.FindColumn(ProductField.Id.Headings);
        var ids = table.GetSamples(column).ToList();
        var areForeign = table.Headings.Count(FeedHeadings.Contains) > 1 || ids.Exists(id => id.Any(char.IsLetter));
        return areForeign && table.FindColumn(ProductField.Sku.Headings) is null ? column : null;
    }

    private bool IsMostlyFilled(int column) => 2 * Table.GetSamples(column).Count() > Table.Samples.Count;

    /// <summary>A feed can name a category by its number in a standard list.</summary>
    private bool HasCategoryCodes(int column) =>
        ProductField.Category.LikelyHeadings.Contains(Table.Header[column].Text)
        && Table.GetSamples(column).Any(text => text.All(char.IsAsciiDigit));

    private bool HasTechnicalTypes(int column) =>
        Table.Header[column].Text.Contains("type", StringComparison.OrdinalIgnoreCase)
        && Table.GetSamples(column).Any(TechnicalTypes.Contains);

    /// <summary>A UUID, a long row of letters and digits such as a hash, or the ID that Shopify writes into feeds.</summary>
    [GeneratedRegex(
        @"[0-9a-f]{8}(-[0-9a-f]{4}){3}-|(?=[a-z]{0,19}[0-9])(?=[0-9]{0,19}[a-z])[0-9a-z]{20}|^(gid://|shopify_)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant | RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex GeneratedKey { get; }
}
