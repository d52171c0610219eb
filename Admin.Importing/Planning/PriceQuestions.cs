using Admin.Importing.Columns;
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
        if (_rule.Price is not { } price || !map.Format.Settings.HasPreview)
            return;

        if (map.Format.Kind == FormatKind.Plain && !map.Confirmed.Contains(price))
        {
            int[] rivals = [.. map.Format.Prices.FindEquals(price).Where(column => !map.IsUsed(column))];
            _checks.Add(row => CheckRivals(row, price, rivals));
        }

        if (_rule.Sale is { } sale && !map.Confirmed.Contains(sale))
            _checks.Add(row => CheckSale(row, price, sale));
        foreach (var discount in _rule.Discounts.Where(reading => !reading.IsChosen))
            _checks.Add(row => CheckDiscount(row, price, discount));
        if (_rule.Discounts.Where(reading => reading.IsUsed).ToList() is [var one, var other, ..] && !one.IsChosen && !other.IsChosen)
            _checks.Add(row => CheckTwoDiscounts(row, price, one.Column, other.Column));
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

        var answers = rivals
            .Prepend(price)
            .Select(column => new Answer(column, ColumnMeaning.Confirmed) { Label = _table.GetHeading(column), IsPrice = true });
        return new Question(T("The file has several prices. Which one do customers pay?"), [.. answers]);
    }

    private Question? CheckSale(SheetRow row, int price, int sale)
    {
        if (!_rule.HasSalePrice(row) || !PriceColumns.IsHigher(row[sale], row[price]))
            return null;

        var (saleHeading, priceHeading) = (_table.GetHeading(sale), _table.GetHeading(price));
        return new Question(
            T("In line {0}, “{1}” is higher than “{2}”. Which one do customers pay?", row.Number, saleHeading, priceHeading),
            [
                new Answer(sale, ColumnMeaning.Confirmed) { Label = saleHeading },
                new Answer(sale, ColumnMeaning.Unused) { Label = priceHeading },
            ]
        );
    }

    private Question? CheckDiscount(SheetRow row, int price, ColumnReading reading)
    {
        var column = reading.Column;
        if (_rule.FindDiscount(row, column) is not { Value: > 0 } discount)
            return null;

        var isUnitMissing = (discount.IsPercentage is null || discount.CanBeFraction) && reading.IsUsed;
        if (!isUnitMissing && _rule.IsDiscountIncluded is not null)
            return null;

        ColumnMeaning[] units = discount.IsPercentage switch
        {
            true => [ColumnMeaning.Percent],
            false => [ColumnMeaning.Amount],
            null => [ColumnMeaning.Percent, ColumnMeaning.Amount],
        };
        if (discount.CanBeFraction)
            units = [ColumnMeaning.Fraction, .. units];

        return new Question(
            T(
                "In line {0}, “{1}” is “{2}”. Is this discount still to be subtracted from “{3}”?",
                row.Number,
                _table.GetHeading(column),
                GetText(row, column),
                _table.GetHeading(price)
            ),
            [.. units.Select(unit => new Answer(column, unit)), new Answer(column, ColumnMeaning.Unused) { Label = T("Don’t subtract it") }]
        );
    }

    private Question? CheckTwoDiscounts(SheetRow row, int price, int one, int other)
    {
        if (
            _rule.FindDiscount(row, one) is not { } first
            || _rule.FindDiscount(row, other) is not { } second
            || first.AgreesWith(second, row[price])
        )
        {
            return null;
        }

        var (firstHeading, secondHeading) = (_table.GetHeading(one), _table.GetHeading(other));
        return new Question(
            T("In line {0}, “{1}” and “{2}” give different prices. Which discount applies?", row.Number, firstHeading, secondHeading),
            [
                new Answer(other, ColumnMeaning.Unused) { Label = firstHeading },
                new Answer(one, ColumnMeaning.Unused) { Label = secondHeading },
            ]
        );
    }

    private Question? CheckDates(SheetRow row) =>
        _rule.OffersReduction(row) && _rule.Dates.FindAmbiguous(row) is { } column
            ? new Question(
                T(
                    "Does the date “{0}” in the column “{1}” begin with the day or the month?",
                    GetText(row, column),
                    _table.GetHeading(column)
                ),
                [new Answer(column, ColumnMeaning.DayFirst), new Answer(column, ColumnMeaning.MonthFirst)]
            )
            : null;
}
