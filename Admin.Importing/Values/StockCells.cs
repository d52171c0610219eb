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

    private readonly ILookup<ColumnMeaning?, int> _columns;
    private readonly HashSet<int> _chosenStates;
    private readonly int? _tracking;
    private readonly int? _backOrders;

    /// <summary>Reads only the columns whose meaning the user has chosen, which win over the others. Null if that makes no difference.</summary>
    private readonly StockCells? _preferred;

    /// <param name="states">Further columns in which a word such as "sold out" counts.</param>
    public StockCells(StockColumns stock, IReadOnlyList<ColumnReading> readings, IEnumerable<int>? states = null)
    {
        var used = readings.Where(reading => reading.IsUsed).ToList();
        _columns = used.Select(reading => (reading.Meaning, reading.Column))
            .Concat((states ?? []).Select(column => (Meaning: (ColumnMeaning?)ColumnMeaning.State, Column: column)))
            .ToLookup(pair => pair.Meaning, pair => pair.Column);
        _chosenStates =
        [
            .. used.Where(reading => reading is { IsChosen: true, Meaning: ColumnMeaning.State }).Select(reading => reading.Column),
        ];
        var hasValues = HasQuantities || _columns.Contains(ColumnMeaning.InStock);
        var rules = hasValues ? _columns[ColumnMeaning.StockRule].Cast<int?>().ToList() : [];
        _tracking = rules.Contains(stock.Tracking) ? stock.Tracking : null;
        _backOrders = rules.Contains(stock.BackOrders) ? stock.BackOrders : null;

        var preferred = used.FindAll(reading => reading.IsChosen || reading.Meaning == ColumnMeaning.StockRule);
        _preferred = preferred.Count < used.Count && used.Exists(reading => reading.IsChosen) ? new StockCells(stock, preferred) : null;
    }

    public bool HasQuantities => _columns.Contains(ColumnMeaning.Quantity);

    public static bool IsTracked(string text) => text.Length > 0 && YesNo.Parse(text) != false && !Untracked.Contains(text);

    public Stock Read(SheetRow row)
    {
        var words = _columns.SelectMany(columns => columns).Select(column => StockWords.IsReserved(GetText(row[column])));
        var stock = _preferred?.ReadSoldOut(row) is { IsSoldOut: not null } preferred ? preferred : ReadSoldOut(row);
        // "Reserved" in one column wins over "available" in another.
        return stock with { IsReserved = words.Max() };
    }

    /// <summary>A statement such as "in stock" wins over the quantity, which programs also write for products that have none.</summary>
    private Stock ReadSoldOut(SheetRow row)
    {
        var own = Read(row, ColumnMeaning.SoldOut, text => YesNo.Parse(text) ?? StockWords.IsSoldOut(text));
        if (own.IsSoldOut is not null)
            return own with { IsExplicit = true };

        if (GetText(row[_backOrders]) is { Length: > 0 } rule && (YesNo.Parse(rule) ?? BackOrdersAllowed.Contains(rule)))
            return new Stock(false);

        var availability = Read(row, ColumnMeaning.InStock, IsNoneLeft);
        var state = Read(row, ColumnMeaning.State, StockWords.IsSoldOut);
        var isUntracked = HasQuantities && _tracking is not null && !IsTracked(GetText(row[_tracking]));
        var quantity = isUntracked ? new Stock(false) : Read(row, ColumnMeaning.Quantity, IsNoneLeft);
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

    private static string GetText(Cell cell) => (cell.Number ?? cell.Text).Trim();

    private Stock Read(SheetRow row, ColumnMeaning meaning, Func<string, bool?> isSoldOut)
    {
        foreach (var column in _columns[meaning])
        {
            if (row[column] is not { IsEmpty: false } cell)
                continue;

            var value = cell.IsError ? null : isSoldOut(GetText(cell));
            // A status can also say whether a product is published.
            if (value is not null || meaning != ColumnMeaning.State || _chosenStates.Contains(column))
                return new Stock(value) { Unknown = value is null ? cell : null };
        }

        return default;
    }

    [GeneratedRegex(@"^(?>0+([.,]0+)?)(?![.,\p{Pd}]?[0-9])", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Zero { get; }
}
