using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;

namespace Admin.Importing.Planning;

/// <summary>Asks about the columns whose values can hide a product, sell it out or be its price. No heading can silence these questions.</summary>
public sealed class ColumnQuestions(ColumnMap map, IReadOnlyDictionary<int, ColumnValues> columns)
{
    /// <summary>A column with more values is no state, even if one of them is "yes".</summary>
    private const int MaxStates = 5;

    private const int MaxOfferedColumns = 8;

    private readonly ColumnUses _uses = map.Uses;

    /// <summary>Shopify and WooCommerce write many switches, but only known ones decide what visitors see.</summary>
    private readonly bool _hasKnownStates =
        map.Format.Kind is FormatKind.Shopify or FormatKind.WooCommerce && map.Format.FindColumns(ProductField.Visible).Length > 0;

    private bool LacksPrices => map.Prices.Price is null;

    /// <summary>Returns what the words of a column can mean, the most likely meanings first.</summary>
    public static IEnumerable<ColumnUse> ListSwitches(ColumnValues values)
    {
        if (!values.HasFewStates)
            return [];

        var words = values.Different;
        (string? Word, string? Other)[] pairs = words is [var one, var other]
            ? [(one, other), (other, one)]
            : [(words[0], values.HasGaps ? "" : null), (values.HasGaps ? "" : null, words[0])];
        var marked = pairs.Where(pair => pair.Word is { Length: > 0 }).ToList();
        return
        [
            .. pairs.Select(pair => new ColumnUse(Destination.Visible, pair.Other, pair.Word)),
            .. pairs.Select(pair => new ColumnUse(Destination.Sold, pair.Word, pair.Other)),
            .. marked.Select(pair => new ColumnUse(Destination.Reserved, pair.Word, pair.Other)),
            .. marked.Select(pair => new ColumnUse(Destination.ShowsPrice, pair.Other, pair.Word)),
            .. marked.Select(pair => new ColumnUse(Destination.BackOrders, pair.Word, pair.Other)),
        ];
    }

    internal Question AskForTitles() =>
        new(
            $"{T("Choose the column with the titles.")} {T("If it contains whole lines, save the file as an Excel workbook, or with commas, semicolons or tabs between the values.")}",
            [.. Offer(columns.Keys.Where(column => columns[column].Different.Any(text => text.Any(char.IsLetter))), Destination.Title)]
        );

    internal List<Question> Ask()
    {
        var open = columns.Keys.Where(column => _uses.IsUsed(column) ? IsNotUnderstood(column) : CanDecide(column)).ToList();
        var amounts = columns
            .Keys.Where(column => LacksPrices && IsUnexplained(column) && columns[column].HasAmounts)
            .Except(open)
            .ToList();
        return
        [
            .. AskAboutRivals(),
            .. amounts.Count > 0 ? [AskForPrices(amounts)] : Array.Empty<Question>(),
            .. open.Select(AskForMeaning),
        ];
    }

    private bool IsUnexplained(int column) => _uses.IsFree(column) && !map.IsReason(column) && !map.Format.IsOwnColumn(column);

    private bool CanDecide(int column)
    {
        if (_hasKnownStates || !IsUnexplained(column))
            return false;

        var values = columns[column];
        return values.HasTwoStates || HasStateWords(values.Different) || (values.HasQuantities && !map.Stock.HasColumns);
    }

    /// <summary>Finds the columns in which all products have the same state, or which have more than two.</summary>
    private static bool HasStateWords(IReadOnlyList<string> words) =>
        words.Any(word => StateWords.IsHiding(word) || StockWords.IsSoldOut(word) == true || StockWords.IsReserved(word) == true)
        || (words.Count <= MaxStates && words.Any(word => !word.Any(char.IsDigit) && YesNo.Parse(word) is not null))
        || (words.Any(word => YesNo.Parse(word) == false) && words.All(word => YesNo.Parse(word) is not null));

    /// <summary>With more than two states, only the rows that have an unknown word get a warning.</summary>
    private bool IsNotUnderstood(int column)
    {
        var (use, values) = (_uses.GetUse(column), columns[column]);
        if (use.HasWords)
            return values.Different.Any(word => use.Read(word) is null);

        return use.Destination == Destination.Availability
            || (values.HasFewStates && !values.Different.All(word => map.Understands(use.Destination, word)));
    }

    private Question AskForMeaning(int column)
    {
        var values = columns[column];
        var uses = ListSwitches(values)
            .Where(use => use.Destination == Destination.Visible || use.Destination == Destination.Sold)
            .ToList();
        if (!values.HasFewStates && !values.HasQuantities)
            uses.AddRange(
                new[] { Destination.Visible, Destination.InStock, Destination.Sold, Destination.State }.Select(kind => new ColumnUse(kind))
            );
        if (values.Different.All(text => text.All(char.IsAsciiDigit)) || values.HasQuantities)
            uses.Add(new ColumnUse(Destination.Quantity));
        if (LacksPrices && values.HasAmounts)
            uses.Add(new ColumnUse(Destination.Price));

        var text = T("What does the column “{0}” mean? It has {1}.", map.Table.GetHeading(column), Quote(values.Different.Take(MaxStates)));
        return new Question(text, [.. uses.Select(use => Answer.Use(column, use)), Answer.Ignore([column], T("Don’t use it"))])
        {
            Column = column,
        };
    }

    /// <summary>Columns with a currency or with decimal places come first.</summary>
    private Question AskForPrices(List<int> amounts) =>
        new(
            T(
                "No column gives the price, but {0} can be amounts. Which one do customers pay?",
                Quote(amounts.Select(map.Table.GetHeading))
            ),
            [
                .. Offer(amounts.OrderBy(column => columns[column].Different.All(text => text.All(char.IsAsciiDigit))), Destination.Price),
                Answer.Ignore(amounts, T("None of them")),
            ]
        );

    private IEnumerable<Question> AskAboutRivals() =>
        from column in columns.Keys
        where _uses.IsChosen(column) && _uses.IsUsed(column) && !_uses.GetUse(column).Destination.TakesSeveral
        group column by _uses.GetUse(column).Destination into rivals
        where rivals.Count() > 1
        select new Question(
            T("Several columns are chosen for “{0}”. Which one counts?", rivals.Key.Label),
            [.. rivals.Select(column => Answer.Ignore(rivals.Except([column]), map.Table.GetHeading(column)))]
        );

    private IEnumerable<Answer> Offer(IEnumerable<int> offered, Destination destination) =>
        offered
            .Take(MaxOfferedColumns)
            .Select(column => Answer.Use(column, destination, $"{map.Table.GetHeading(column)} · {columns[column].Different[0]}"));

    private static string Quote(IEnumerable<string> texts) => string.Join(", ", texts.Select(text => T("“{0}”", text)));
}
