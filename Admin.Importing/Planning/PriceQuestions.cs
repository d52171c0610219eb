using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;
using Admin.Importing.Spreadsheets;

namespace Admin.Importing.Planning;

/// <summary>Asks what customers pay, wherever the columns of prices, discounts and dates allow two results.</summary>
internal sealed class PriceQuestions
{
    private readonly TableLocation _table;
    private readonly PriceRule _rule;
    private readonly List<Func<SheetRow, Question?>> _checks = [];
    private readonly List<Question> _questions = [];

    internal PriceQuestions(ColumnMap map)
    {
        _table = map.Table;
        _rule = map.Prices;
        if (_rule.Price is not { } price)
            return;

        if (map.Format.Kind == FormatKind.Plain && !map.Uses.IsChosen(price))
        {
            int[] rivals = [.. map.Format.Prices.FindEquals(price).Where(map.Uses.IsFree)];
            _checks.Add(row => CheckRivals(row, price, rivals));
        }

        if (_rule.Sale is { } sale && !map.Uses.IsChosen(sale))
            _checks.Add(row => CheckSale(row, price, sale));
        foreach (var column in map.Uses.GetColumns(Destination.Discount).Concat(_rule.DoubtfulDiscounts))
            _checks.Add(row => CheckDiscount(row, price, column));
        if (_rule.Discounts is [var one, var other, ..])
            _checks.Add(row => CheckTwoDiscounts(row, price, one, other));
        _checks.Add(CheckDates);
    }

    internal IReadOnlyList<Question> All => _questions;

    /// <summary>Each check asks once, about the first row that shows its doubt.</summary>
    internal void Check(SheetRow row)
    {
        foreach (var check in _checks.ToArray())
        {
            if (check(row) is { } question)
            {
                _checks.Remove(check);
                _questions.Add(question);
            }
        }
    }

    private static string GetText(SheetRow row, int column) => Excerpt.From(row[column].Text.Trim());

    private Question? CheckRivals(SheetRow row, int price, int[] rivals)
    {
        if (!rivals.Any(rival => !row[rival].IsEmpty && PriceColumns.ReadAmount(row[rival]) != PriceColumns.ReadAmount(row[price])))
            return null;

        var answers = rivals.Prepend(price).Select(column => Answer.Use(column, Destination.Price, _table.GetHeading(column)));
        return new Question(T("The file has several prices. Which one do customers pay?"), [.. answers]);
    }

    private Question? CheckSale(SheetRow row, int price, int sale)
    {
        if (!_rule.HasSalePrice(row) || !PriceColumns.IsHigher(row[sale], row[price]))
            return null;

        var (saleHeading, priceHeading) = (_table.GetHeading(sale), _table.GetHeading(price));
        return new Question(
            T("In line {0}, “{1}” is higher than “{2}”. Which one do customers pay?", row.Number, saleHeading, priceHeading),
            [Answer.Use(sale, Destination.SalePrice, saleHeading), Answer.Ignore([sale], priceHeading)]
        );
    }

    private Question? CheckDiscount(SheetRow row, int price, int column)
    {
        if (_rule.FindDiscount(row, column) is not { Value: > 0 } discount)
            return null;

        var hasUnit = discount.IsPercentage is not null && !discount.CanBeFraction;
        if (hasUnit && !_rule.DoubtfulDiscounts.Contains(column))
            return null;

        Destination[] units = discount.IsPercentage switch
        {
            true => [Destination.Percent],
            false => [Destination.Amount],
            null => [Destination.Percent, Destination.Amount],
        };
        if (discount.CanBeFraction)
            units = [Destination.Fraction, .. units];

        return new Question(
            T(
                "In line {0}, “{1}” is “{2}”. Is this discount still to be subtracted from “{3}”?",
                row.Number,
                _table.GetHeading(column),
                GetText(row, column),
                _table.GetHeading(price)
            ),
            [.. units.Select(unit => Answer.Use(column, unit)), Answer.Ignore([column], T("Don’t subtract it"))]
        );
    }

    private Question? CheckTwoDiscounts(SheetRow row, int price, (int Column, Destination Unit) one, (int Column, Destination Unit) other)
    {
        if (
            _rule.FindDiscount(row, one.Column, one.Unit) is not { } first
            || _rule.FindDiscount(row, other.Column, other.Unit) is not { } second
            || first.AgreesWith(second, row[price])
        )
        {
            return null;
        }

        var (firstHeading, secondHeading) = (_table.GetHeading(one.Column), _table.GetHeading(other.Column));
        return new Question(
            T("In line {0}, “{1}” and “{2}” give different prices. Which discount applies?", row.Number, firstHeading, secondHeading),
            [Answer.Ignore([other.Column], firstHeading), Answer.Ignore([one.Column], secondHeading)]
        );
    }

    private Question? CheckDates(SheetRow row) =>
        _rule.Dates.FindAmbiguous(row) is { Column: var column } && _rule.OffersReduction(row)
            ? new Question(
                T(
                    "Does the date “{0}” in the column “{1}” begin with the day or the month?",
                    GetText(row, column),
                    _table.GetHeading(column)
                ),
                [
                    new Answer(T("Dates with the day first"), ImportChoices.DatesName, ImportChoices.GetValue(DateOrder.DayFirst)),
                    new Answer(T("Dates with the month first"), ImportChoices.DatesName, ImportChoices.GetValue(DateOrder.MonthFirst)),
                ]
            )
            : null;
}
