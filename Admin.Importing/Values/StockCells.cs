using System.Text.RegularExpressions;
using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Values;

/// <summary>What a row, or all variants of a product, say about the stock.</summary>
/// <param name="IsSoldOut">Null if they say nothing.</param>
public readonly record struct Stock(bool? IsSoldOut)
{
    /// <summary>Whether a column "Sold out" has decided. The variants then don't count.</summary>
    public bool IsExplicit { get; init; }

    /// <summary>Null unless a cell says "reserved" or "available".</summary>
    public bool? IsReserved { get; init; }

    /// <summary>A cell that isn't understood.</summary>
    public Cell? Unknown { get; init; }

    /// <summary>A product is sold out only if all its variants are.</summary>
    public Stock And(Stock variant) => new(IsSoldOut & variant.IsSoldOut) { Unknown = Unknown ?? variant.Unknown };

    /// <summary>Being in stock doesn't end a reservation.</summary>
    /// <param name="isTicked">Whether a column "Reserved" says yes.</param>
    public Availability Decide(Availability current, bool isTicked)
    {
        if (IsSoldOut == true)
            return Availability.SoldOut;
        if (isTicked || (IsReserved ?? current == Availability.Reserved))
            return Availability.Reserved;

        return IsSoldOut == false ? Availability.Available : current;
    }
}

/// <summary>Decides from the cells of a row whether it can be bought.</summary>
public sealed partial class StockCells
{
    private static readonly Vocabulary Untracked = new("none, not tracked, untracked");
    private static readonly Vocabulary BackOrdersAllowed = new("continue, notify, allow, allowed");
    private static readonly Vocabulary Ended = new("discontinued");

    private readonly Dictionary<Destination, int[]> _columns;
    private readonly int[] _all;

    /// <summary>The columns of the visibility, in which a word such as "sold out" counts too.</summary>
    private readonly int[] _statuses;
    private readonly int? _tracking;
    private readonly int? _backOrders;
    private readonly StockCells? _decisive;

    /// <param name="decisive">The column that wins over the others.</param>
    public StockCells(ColumnUses uses, int? decisive)
        : this(uses, _ => true) => _decisive = decisive is { } column ? ReadOnly(uses, column) : null;

    private StockCells(ColumnUses uses, Predicate<int> isRead)
    {
        _statuses = Array.FindAll(uses.GetColumns(Destination.Visible), isRead);
        _columns = Destination.Stocks.ToDictionary(kind => kind, kind => Array.FindAll(uses.GetColumns(kind), isRead));
        HasColumns = _columns.Values.Any(columns => columns.Length > 0);
        _columns[Destination.State] = [.. _columns[Destination.State], .. _statuses];
        _all = [.. _columns.Values.SelectMany(columns => columns)];
        _tracking = uses.Find(Destination.Tracking);
        _backOrders = HasColumns ? uses.Find(Destination.BackOrders) : null;
    }

    /// <summary>Whether a column is only about the stock.</summary>
    public bool HasColumns { get; }

    public bool HasQuantities => _columns[Destination.Quantity].Length > 0;

    /// <summary>Returns a reader of one column, with the rules for it.</summary>
    public static StockCells ReadOnly(ColumnUses uses, int column) => new(uses, other => other == column);

    /// <summary>Returns false if a destination is one of the stock, and doesn't know a word.</summary>
    public static bool Understands(Destination destination, string word) =>
        !Destination.Stocks.Contains(destination)
        || IsDash(word)
        || IsHiding(word)
        || Interpret(destination, PriceText.ToAsciiDigits(word)) is not null;

    public static bool IsTracked(string text) => text.Length > 0 && YesNo.Parse(text) != false && !Untracked.Contains(text);

    /// <summary>A column of the stock can have a state such as "draft".</summary>
    public bool Hides(SheetRow row) => _all.Any(column => !_statuses.Contains(column) && IsHiding(GetText(row[column])));

    public bool HasValue(SheetRow row) =>
        _all.Any(column => _statuses.Contains(column) ? StockWords.IsSoldOut(GetText(row[column])) is not null : !row[column].IsEmpty);

    public Stock Read(SheetRow row)
    {
        if (_all.Length == 0)
            return default;

        var words = _all.Select(column => StockWords.IsReserved(GetText(row[column])));
        var stock = _decisive?.ReadSoldOut(row) is { IsSoldOut: not null } decided ? decided : ReadSoldOut(row);
        // "Reserved" in one column wins over "available" in another.
        return stock with { IsReserved = words.Max() };
    }

    /// <summary>A statement such as "in stock" wins over the quantity, which programs also write for products that have none.</summary>
    private Stock ReadSoldOut(SheetRow row)
    {
        var own = Read(row, Destination.Sold);
        if (own.IsSoldOut is not null)
            return own with { IsExplicit = true };

        if (GetText(row[_backOrders]) is { Length: > 0 } rule && (YesNo.Parse(rule) ?? BackOrdersAllowed.Contains(rule)))
            return new Stock(false);

        var availability = Read(row, Destination.InStock);
        var state = Read(row, Destination.State);
        var isUntracked = HasQuantities && _tracking is not null && !IsTracked(GetText(row[_tracking]));
        var quantity = isUntracked ? new Stock(false) : Read(row, Destination.Quantity);
        var isSoldOut = state.IsSoldOut == true ? true : availability.IsSoldOut ?? state.IsSoldOut ?? quantity.IsSoldOut;
        return new Stock(isSoldOut)
        {
            Unknown = own.Unknown ?? (isSoldOut is null ? availability.Unknown ?? quantity.Unknown ?? state.Unknown : null),
        };
    }

    /// <summary>Reads the first number of "3", "-1" or "0 (back in 2 weeks)", or a word in its place.</summary>
    public static bool? IsNoneLeft(string text)
    {
        var amount = PastedText.RemoveMarks(text).AsSpan().TrimStart('\'');
        if (amount is ['-' or '−', >= '0' and <= '9', ..])
            return true;
        if (amount is not [>= '0' and <= '9', ..] and not ['>', _, ..])
            return !YesNo.Parse(text) ?? StockWords.IsSoldOut(text) ?? (Ended.Contains(text) ? true : null);

        return Zero.IsMatch(amount);
    }

    private static string GetText(Cell cell) => PriceText.ToAsciiDigits((cell.Number ?? cell.Text).Trim());

    /// <summary>Programs write a dash for a stock that they don't count.</summary>
    private static bool IsDash(string text) => text is "-" or "–" or "—";

    private static bool IsHiding(string text) =>
        text is [not (>= '0' and <= '9'), ..] && StateWords.IsHiding(text) && !Ended.Contains(text);

    private static bool? Interpret(Destination kind, string text) =>
        kind == Destination.Sold ? YesNo.Parse(text) ?? StockWords.IsSoldOut(text)
        : kind == Destination.State ? StockWords.IsSoldOut(text)
        : IsNoneLeft(text);

    private Stock Read(SheetRow row, Destination kind)
    {
        foreach (var column in _columns[kind])
        {
            if (row[column] is not { IsEmpty: false } cell || IsDash(GetText(cell)) || IsHiding(GetText(cell)))
                continue;

            var value = cell.IsError ? null : Interpret(kind, GetText(cell));
            // A status can also say whether a product is published.
            if (value is not null || !_statuses.Contains(column))
                return new Stock(value) { Unknown = value is null ? cell : null };
        }

        return default;
    }

    [GeneratedRegex(@"^(?>0+([.,]0+)?)(?![.,\p{Pd}]?[0-9])", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Zero { get; }
}
