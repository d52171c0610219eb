using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Columns;

/// <summary>The first different values of a column, from all rows of a table. They show what the column can mean, in any language.</summary>
public sealed partial class ColumnValues
{
    private const int MaxKept = 20;
    private const int MaxLength = 60;
    private const int MaxStateLength = 30;
    private const int MaxUnknownStates = 4;

    /// <summary>A longer number is a barcode.</summary>
    private const int MaxAmountDigits = 11;

    private readonly List<string> _different = [];

    /// <summary>In the order of the file. Long values are shortened.</summary>
    public IReadOnlyList<string> Different => _different;

    /// <summary>Whether a product has no value. A variant doesn't count, because programs write most values only once.</summary>
    public bool HasGaps { get; private set; }

    /// <summary>Whether the column has one or two short values, and is neither a text, a measure nor an address.</summary>
    public bool HasFewStates => _different.Count is 1 or 2 && _different.TrueForAll(CanBeState);

    /// <summary>Whether the column tells two kinds of products apart. An empty cell can be the second state.</summary>
    public bool HasTwoStates => HasFewStates && (_different.Count == 2 || HasGaps);

    /// <summary>Whether a few short words repeat, as "for sale", "reserved" and "sold" do.</summary>
    public bool HasSeveralStates =>
        _different.Count is > 2 and <= MaxUnknownStates
        && FilledProducts >= 2 * _different.Count
        && _different.TrueForAll(text => CanBeState(text) && text.Any(char.IsLetter));

    /// <summary>Whether some products have a date and others have none, as in a dealer's list of what was sold.</summary>
    public bool HasSomeDates => HasGaps && 2 * _different.Count(Date.IsMatch) > _different.Count;

    /// <summary>Whether the values can be prices. Lists have a few texts such as "on request" among them.</summary>
    public bool HasAmounts =>
        _different.Count(IsAmount) is > 0 and var amounts && (2 * amounts >= _different.Count || _different.Count - amounts <= 2);

    /// <summary>Whether the values can be numbers of pieces, of which some product has none.</summary>
    public bool HasQuantities => HasZero && _different.Count > 1 && 2 * _different.Count(Quantity.IsMatch) > _different.Count;

    private bool HasZero { get; set; }

    private int FilledProducts { get; set; }

    /// <summary>Collects the values of each column that has a heading or a value.</summary>
    internal sealed class Collector(SheetRow header)
    {
        private readonly Dictionary<int, ColumnValues> _columns = header.Cells.ToDictionary(cell => cell.Column, _ => new ColumnValues());
        private int _products;

        internal void Add(SheetRow row, bool isProduct)
        {
            _products += isProduct ? 1 : 0;
            foreach (var cell in row.Cells)
            {
                var values = _columns.GetValueOrDefault(cell.Column) ?? (_columns[cell.Column] = new ColumnValues());
                values.FilledProducts += isProduct ? 1 : 0;
                values.Add(cell);
            }
        }

        internal SortedDictionary<int, ColumnValues> Complete()
        {
            foreach (var values in _columns.Values)
                values.HasGaps = values.FilledProducts < _products;
            return new SortedDictionary<int, ColumnValues>(_columns);
        }
    }

    internal static bool CanBeState(string text) =>
        text.Length <= MaxStateLength
        && text[0] != '/'
        && !text.Contains("://", StringComparison.Ordinal)
        && !text.Any(char.IsControl)
        && text.Count(char.IsDigit) < 2;

    /// <summary>A text such as "12 €/piece" is no valid price, but it shows that its column has the prices.</summary>
    private static bool IsAmount(string text) =>
        text is not "1"
        && text.Count(char.IsDigit) is > 0 and <= MaxAmountDigits
        && (PriceText.Parse(text).GetValue('.') > 0 || (text.Length <= MaxStateLength && text.Any(IsCurrencySign)));

    private static bool IsCurrencySign(char sign) => char.GetUnicodeCategory(sign) == UnicodeCategory.CurrencySymbol;

    private void Add(Cell cell)
    {
        var text = cell.Text.AsSpan().Trim();
        HasZero |= text is "0" or "0.0" or "0,0" or "0.00" or "0,00" or "０";
        if (_different.Count == MaxKept || cell.IsError)
            return;

        var start = text.Length <= MaxLength ? text : Excerpt.From(cell.Text.TrimStart(), MaxLength);
        foreach (var known in _different)
        {
            if (start.Equals(known, StringComparison.OrdinalIgnoreCase))
                return;
        }

        _different.Add(start.ToString());
    }

    [GeneratedRegex(@"^\d{1,4}([-./年]\s?\d{1,2}[-./月]\s?|\.?[- ]\p{L}{3,10}\.?[- ])\d{1,4}\b", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Date { get; }

    [GeneratedRegex(@"^[-<>]?\s?\d{1,6}([.,]0+|\+)?\z", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex Quantity { get; }
}
