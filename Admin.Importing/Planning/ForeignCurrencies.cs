using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Asks about prices in another currency than the shop's, because the import converts none.</summary>
internal sealed class ForeignCurrencies(ProductTable table)
{
    private const int MaxSignLength = 20;

    private readonly string _currency = table.Settings.Currency;
    private readonly Dictionary<string, string?> _signsByHeading = [];
    private readonly Dictionary<string, bool> _isSkipped = [];
    private readonly List<string> _warnings = [];

    /// <summary>About the first currency without an answer.</summary>
    internal Question? Question { get; private set; }

    /// <summary>They repeat the answers, which can be those of an earlier file.</summary>
    internal IReadOnlyList<string> Warnings => _warnings;

    /// <summary>Whether the user has decided to leave out this price.</summary>
    internal bool IsSkipped(CellInput input, ProductRow row)
    {
        if (FindSign(input, row.Prices.Currency) is not { } sign)
            return false;

        if (!_isSkipped.TryGetValue(sign, out var isSkipped))
            _isSkipped[sign] = isSkipped = !PriceMarks.IsSignOf(sign, _currency) && Decide(sign, input, row);
        return isSkipped;
    }

    /// <summary>The currency of a cell wins over that of its row, and this one over that of its column.</summary>
    private string? FindSign(CellInput input, Cell ofRow)
    {
        if (input.Cell.IsEmpty)
            return null;

        var own = PriceText.Parse(input.Text).Currency;
        if ((own ?? input.Cell.Currency ?? (ofRow.IsEmpty ? null : Excerpt.From(ofRow.Text.Trim(), MaxSignLength))) is { } sign)
            return sign;

        return _signsByHeading.TryGetValue(input.Heading, out var known)
            ? known
            : _signsByHeading[input.Heading] = CurrencyColumns.FindInHeading(input.Heading);
    }

    private bool Decide(string sign, CellInput input, ProductRow row)
    {
        var name = ImportChoices.CurrencyPrefix + sign;
        switch (table.Choices.Find(name))
        {
            case ImportChoices.Skip:
                _warnings.Add(T("Prices in {0} are left out, as you have chosen.", sign));
                return true;
            case ImportChoices.Keep:
                _warnings.Add(T("Prices in {0} become the same amounts in {1}, as you have chosen.", sign, _currency));
                return false;
            default:
                Question ??= new Question(
                    T(
                        "In line {0}, the currency of “{1}” is {2}, but that of the shop is {3}. Prices aren’t converted. What should happen to them?",
                        row.Number,
                        input.Heading,
                        sign,
                        _currency
                    ),
                    [
                        new Answer(T("Take the same amounts in {0}", _currency), name, ImportChoices.Keep),
                        new Answer(T("Leave out the prices in {0}", sign), name, ImportChoices.Skip),
                    ]
                );
                return false;
        }
    }
}
