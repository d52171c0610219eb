using Admin.Importing.Columns;
using Admin.Importing.Descriptions;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Formats;

/// <summary>An export of this dashboard, in which the user may have added, moved or deleted columns. Its values need no interpretation.</summary>
internal sealed class ExportFormat : ImportFormat
{
    /// <summary>The additional column in a file of skipped rows. An import ignores it.</summary>
    internal const string Reason = "reason";

    private static readonly string[] OwnNames =
    [
        .. ProductField.All.Select(field => field.Name),
        .. PrivateField.All.Select(field => field.Name),
    ];

    private readonly bool _hasGuards;

    /// <exception cref="SpreadsheetException">It isn't clear which of two columns is meant.</exception>
    internal ExportFormat(TableLocation table, ImportSettings settings)
        : base(table, settings)
    {
        var names = GetNames(table);
        NeedsAllValues = names.TrueForAll(IsOwn);
        if (NeedsAllValues && names.Distinct().Count() < names.Count)
            throw new SpreadsheetException(T("Two columns have the same name. Rename one of them."));

        // Programs write the two required columns themselves, without guards. A workbook needs none.
        _hasGuards = table.Header.ValueCount is not null && !names.Order().SequenceEqual(["image", "title"]);
        var isComplete = NeedsAllValues && HasRequiredColumns(names) && (names.Contains("likes") || !names.Exists(IsDetail));
        Ids = isComplete || HasTypicalColumns(names) || !HasOtherKeys(names) ? IdOrigin.Own : IdOrigin.Unknown;
    }

    public override FormatKind Kind => FormatKind.Export;

    public override IdOrigin Ids { get; }

    public override bool EmptyCellsRemove => true;

    public override bool NeedsAllValues { get; }

    public override IEnumerable<int> OwnAttributeColumns =>
        Table.Header.Cells.Where(cell => IsAttribute(GetName(cell.Text.Trim()))).Select(cell => cell.Column);

    internal static bool Recognizes(TableLocation table)
    {
        var names = GetNames(table);
        var isBasic = HasRequiredColumns(names) && names.TrueForAll(name => IsOwn(name) && !IsDetail(name));
        return isBasic || HasTypicalColumns(names) || IsPartOfExport(table);
    }

    /// <summary>A column that the user has added never competes with an exported one.</summary>
    public override int[] FindCandidates(ProductField field) =>
        Table.Header.Cells.FirstOrDefault(cell => cell.Text.Trim() == field.Name) is { } own ? [own.Column] : base.FindCandidates(field);

    public override int[] FindColumns(ProductField field) =>
        field is PriceField or SoldOutField && Table.Headings.Contains(field.Name) ? FindCandidates(field) : base.FindColumns(field);

    public override int? FindSaleColumn() => Table.Headings.Contains(ProductField.Price.Name) ? null : base.FindSaleColumn();

    public override string RemoveGuards(string text) => _hasGuards ? Csv.Unescape(text) : base.RemoveGuards(text);

    public override string[] SplitPictures(string text) => CellLists.SplitAddresses(text);

    public override CategoryCell ReadCategory(string heading, string text) => new(text.Length == 0 ? [] : [text]);

    protected override string ToPlainText(ProductField field, string text) => text;

    /// <summary>Any program can have columns such as <c>title</c> and <c>price</c>, so the values must look like exported ones too.</summary>
    private static bool IsPartOfExport(TableLocation table)
    {
        var own = table.Headings.Where(IsOwn).ToList();
        var others = table.Headings.Count(heading => !IsOwn(heading) && heading != Reason);
        if (own.Contains("likes") || (own.Contains("id") && own.Contains(ProductField.Revision.Name)))
            return others == 0 || own.Count > others + 1;

        // If only the IDs can identify the rows, they must be ours.
        return own.Count > 0 && others == 0 && ((own.Contains("id") && !HasOtherKeys(own)) || !HasForeignValues(table));
    }

    private static bool HasForeignValues(TableLocation table)
    {
        var image = table.FindColumn(ProductField.Image.Headings);
        ProductField[] texts = [ProductField.Title, ProductField.Description, ProductField.Category];
        return table.Samples.Any(row => row.ValueCount < table.Header.ValueCount || (image is not null && row[image].IsEmpty))
            || table.GetSamples(image).Any(text => CellLists.SplitPictures(text).Length > 1)
            || texts.SelectMany(field => table.GetSamples(table.FindColumn(field.Headings))).Any(HasMarkup);
    }

    private static bool HasMarkup(string text) =>
        Excerpt.From(text) is var start && (HtmlText.IsHtml(start) || Shortcodes.Remove(start) != start);

    private static bool HasOtherKeys(List<string> names) => names.Contains("title") || names.Contains("sku");

    private static bool HasRequiredColumns(List<string> names) => names.Contains("title") && names.Contains("image");

    private static bool HasTypicalColumns(List<string> names) =>
        HasRequiredColumns(names)
        && names.Contains("id")
        && (names.Contains("likes") || (names.Contains("visible") && names.TrueForAll(IsOwn)));

    private static List<string> GetNames(TableLocation table) => [.. table.Headings.Select(GetName).Where(name => name != Reason)];

    private static string GetName(string heading) =>
        Array.Find(OwnNames, name => name.Equals(heading, StringComparison.OrdinalIgnoreCase)) ?? heading.ToLowerInvariant();

    private static bool IsOwn(string name) => IsAttribute(name) || OwnNames.Contains(name);

    private static bool IsAttribute(string name) => name.StartsWith(AttributeField.Prefix, StringComparison.Ordinal);

    private static bool IsDetail(string name) =>
        IsAttribute(name) || ProductField.All.Any(field => field is DetailField && field.Name == name);
}
