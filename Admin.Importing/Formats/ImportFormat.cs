using Admin.Importing.Columns;
using Admin.Importing.Descriptions;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Formats;

/// <summary>Whether the IDs in a file mean products here.</summary>
public enum IdOrigin
{
    Foreign,

    /// <summary>They do if the products with these IDs resemble the rows.</summary>
    Unknown,

    /// <summary>They do, unless the export turns out to be from another shop.</summary>
    Own,

    /// <summary>The user has chosen their column.</summary>
    Chosen,
}

/// <summary>The rules for one kind of file. This class has those for the files of all other programs.</summary>
public abstract class ImportFormat(TableLocation table, ImportSettings settings)
{
    /// <summary>Longer than any page whose text fits into a field. A longer cell is reported as too long without converting it.</summary>
    private const int MaxConvertedLength = 200_000;

    public abstract FormatKind Kind { get; }

    public PriceColumns Prices { get; } = new(table, settings);

    public StockColumns Stock { get; } = new(table);

    public DiscountColumns Discounts { get; } = new(table);

    public virtual IdOrigin Ids => IdOrigin.Foreign;

    /// <summary>The column with the name by which the program knows each product. Rows with the same handle are one product.</summary>
    public virtual int? HandleColumn => null;

    /// <summary>The further columns by which the format recognizes variants and orders their pictures.</summary>
    public virtual IEnumerable<int> StructureColumns => [];

    /// <summary>Whether an empty cell removes the stored value. The file of another program must not erase what staff have added.</summary>
    public virtual bool EmptyCellsRemove => false;

    /// <summary>Whether a line of text with too few values is an error. Other programs omit empty values at the end.</summary>
    public virtual bool NeedsAllValues => false;

    /// <summary>The decimal separator that the program always writes.</summary>
    public virtual char? DecimalSeparator => null;

    protected TableLocation Table => table;

    public ImportSettings Settings => settings;

    /// <summary>Proposes the columns of a field. Of several, the last filled one counts, except for visibility, stock and gallery.</summary>
    public virtual int[] FindColumns(ProductField field) =>
        field switch
        {
            IdField => Ids == IdOrigin.Foreign ? [] : [.. FindCandidates(field).Take(1)],
            RevisionField when Kind != FormatKind.Export => [],
            GalleryField => [.. FindCandidates(field), .. table.Header.Cells.Where(IsNumberedPicture).Select(cell => cell.Column)],
            // Stock lists have the number of reserved pieces under this heading.
            ReservedField when Kind != FormatKind.Export => [.. FindCandidates(field).Where(HasNoNumbers).Take(1)],
            VisibleField or SoldOutField => FindCandidates(field),
            PriceField => Prices.Regular is { } price ? [price] : [],
            FormerPriceField
                when Kind != FormatKind.Export && FindCandidates(field) is [] && Prices.FindPriceBeforeSale(Discounts) is { } regular =>
            [
                regular,
            ],
            _ => [.. FindCandidates(field).Take(1)],
        };

    public virtual int? FindSaleColumn() => Prices.Sale;

    /// <summary>Returns all columns that can be meant for a field, the best one first.</summary>
    public virtual int[] FindCandidates(ProductField field) =>
        field switch
        {
            PriceField => Prices.Candidates,
            SoldOutField => Stock.FindCandidates(),
            _ => [.. table.FindColumns(field.Headings).Union(table.FindColumns(field.LikelyHeadings))],
        };

    /// <summary>The columns that are attributes without a request. Those of other programs can be private.</summary>
    public virtual IEnumerable<int> OwnAttributeColumns => [];

    /// <summary>Returns how a column is read as an attribute. Some plugins of other programs have the headings of an export.</summary>
    public virtual AttributeColumn DescribeAttribute(int column, string heading) =>
        AttributeField.FromName(heading) is { } field
            ? new AttributeColumn(column, field) { IsOffered = true }
            : new AttributeColumn(column, new AttributeField(heading.ReplaceLineEndings(" ").TrimEnd(':').TrimEnd()));

    /// <summary>Returns the values of an attribute that one line lists with commas.</summary>
    public virtual IEnumerable<string> SplitValues(string line) => line.Split(',');

    /// <summary>Whether a product without a SKU gets its handle as one. A key that a database has generated means nothing to visitors.</summary>
    public virtual bool HasReadableHandles(int column) => true;

    /// <summary>Whether the program is known to write a column that the shop has no use for, so that it needs no question.</summary>
    public virtual bool IsOwnColumn(int column) => false;

    /// <summary>Whether a SKU names one variant, and can be repeated.</summary>
    public virtual bool HasSkusOfVariants => false;

    /// <summary>Whether the row of a product is also its first variant.</summary>
    public virtual bool BeginsWithVariant => true;

    /// <summary>The column with the position of a row's picture among those of its product.</summary>
    public virtual int? PicturePositionColumn => null;

    /// <summary>Whether a row belongs to the product of another row, for a reason other than its handle.</summary>
    public virtual bool IsVariant(SheetRow row) => false;

    /// <summary>Returns the keys by which a variant names its product.</summary>
    public virtual string[] GetParentKeys(SheetRow variant) => [];

    /// <summary>Returns the keys by which variants can name a product.</summary>
    public virtual string[] GetKeys(SheetRow product) => [];

    /// <summary>Removes the apostrophe that keeps a spreadsheet from running a text as a formula. A quotation such as '@' stays.</summary>
    public virtual string RemoveGuards(string text) =>
        text is ['\'', '=' or '+' or '-' or '@', ..] && !HasClosingQuote(text) ? text[1..] : text;

    /// <summary>Returns a cell as the other shop showed it.</summary>
    public string Decode(ProductField field, string text) => text.Length > MaxConvertedLength ? text : ToPlainText(field, text);

    /// <summary>Whether a cell has the stored text as it is, or as an export writes it. Editors and browsers change line endings.</summary>
    public virtual bool Repeats(string cell, string stored) =>
        IsSame(cell, stored) || (cell.Contains('\'') && cell.Length <= MaxConvertedLength && IsSame(Csv.Unescape(cell), stored));

    /// <summary>Returns the pictures in a cell: the first one, and the rest if there is more.</summary>
    public virtual string[] SplitPictures(string text) => CellLists.SplitPictures(text);

    /// <summary>Returns the path of the first category in a cell, such as "Clothing", "Hoodies".</summary>
    public virtual CategoryCell ReadCategory(string heading, string text) => CellLists.ReadCategory(heading, text);

    public virtual bool? IsVisible(string text) => StateWords.IsVisible(text);

    protected virtual string ToPlainText(ProductField field, string text) =>
        field switch
        {
            DescriptionField => ConvertHtml(text, hasOwnLines: false),
            TitleField when text.Contains("</", StringComparison.Ordinal) || text.Contains("<br", StringComparison.OrdinalIgnoreCase) =>
                HtmlText.ToPlainText(text).Replace("\n\n", " ", StringComparison.Ordinal).Replace('\n', ' '),
            // The apostrophe keeps a spreadsheet from reading a SKU as a number.
            SkuField when text is ['\'', >= '0' and <= '9', ..] => HtmlText.DecodeEntities(text[1..]),
            _ => HtmlText.DecodeEntities(text),
        };

    protected static string ConvertHtml(string text, bool hasOwnLines)
    {
        var html = Shortcodes.Remove(text);
        return HtmlText.IsHtml(html) ? HtmlText.ToPlainText(html, hasOwnLines) : html.Trim();
    }

    /// <summary>Finds headings such as "Image 2".</summary>
    private static bool IsNumberedPicture(Cell heading) =>
        heading.Text.Trim() is [.. var name, >= '2' and <= '9']
        && name is [.., not (>= '0' and <= '9')]
        && ProductField.Image.Headings.Contains(name);

    private bool HasNoNumbers(int column) => !table.GetSamples(column).Any(text => text.Any(char.IsAsciiDigit));

    private static bool HasClosingQuote(string text) => text.Split(' ', 2)[0] is { Length: > 2 } word && word.IndexOf('\'', 2) > 0;

    private static bool IsSame(string left, string right) =>
        left == right || left.Trim().ReplaceLineEndings("\n") == right.Trim().ReplaceLineEndings("\n");
}
