using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;

namespace Admin.Importing.Planning;

/// <summary>Asks about the columns whose values can hide a product, sell it out or be its price. No heading can silence these questions.</summary>
internal sealed class ColumnQuestions(ColumnMap map, IReadOnlyDictionary<int, ColumnValues> columns)
{
    /// <summary>A column with more values is no state, even if one of them is "yes".</summary>
    private const int MaxStates = 5;

    private const int MaxOfferedColumns = 8;

    private readonly ColumnUses _uses = map.Uses;

    /// <summary>Shopify and WooCommerce write many switches, but only known ones decide what visitors see.</summary>
    private readonly bool _hasKnownStates =
        map.Format.Kind is FormatKind.Shopify or FormatKind.WooCommerce && map.Format.FindColumns(ProductField.Visible).Length > 0;

    internal FurtherPrices? FurtherPrices { get; init; }

    private bool LacksPrices => map.Prices.Price is null;

    internal Question AskForTitles() =>
        new(
            $"{T("Choose the column with the titles.")} {T("If it contains whole lines, save the file as an Excel workbook, or with commas, semicolons or tabs between the values.")}",
            [
                .. Offer(columns.Keys.Where(column => columns[column].Different.Any(text => text.Any(char.IsLetter))), Destination.Title),
                new Answer(T("The first row is a product"), ImportChoices.HeaderName, "0"),
            ]
        );

    internal List<Question> Ask()
    {
        var open = columns.Keys.Select(AskAbout).OfType<Question>().ToList();
        var amounts = columns
            .Keys.Where(column => LacksPrices && IsUnexplained(column) && columns[column].HasAmounts)
            .Where(column => !open.Exists(question => question.Column == column))
            .ToList();
        return [.. AskAboutRivals(), .. amounts.Count > 0 ? [AskForPrices(amounts)] : Array.Empty<Question>(), .. open];
    }

    /// <summary>Finds the words that say a state in a known language, also if all products have the same one.</summary>
    internal static IEnumerable<string> FindStateWords(IReadOnlyList<string> words) =>
        words.Where(word =>
            StateWords.IsHiding(word)
            || StockWords.IsSoldOut(word) == true
            || StockWords.IsReserved(word) == true
            || (words.Count <= MaxStates && !word.Any(char.IsDigit) && YesNo.Parse(word) is not null)
            || (word is "0" or "-1" or "'-1" && words.All(other => YesNo.Parse(other) is not null))
        );

    private Question? AskAbout(int column)
    {
        var (use, values) = (_uses.GetUse(column), columns[column]);
        if (!_uses.IsUsed(column))
        {
            // A column that she has declined in an earlier file can get a state.
            var hasNewState = use.HasWords && FindStateWords(values.Different).Any(word => use.Read(word) is null);
            return hasNewState || (IsUnexplained(column) && !_hasKnownStates && CanDecide(column)) ? AskForMeaning(column) : null;
        }

        if (use.Destination == Destination.Availability)
            return AskForMeaning(column);

        var unknown = values.Different.Where(word => use.Read(word) is null && !IsKnown(use, word)).ToList();
        if (unknown.Count == 0)
            return null;
        if (!use.HasWords && values.HasFewStates && use.Destination != Destination.State && use.Destination != Destination.Quantity)
            return AskForMeaning(column);

        // Among many values, an unknown one is a remark or a typing error, and its row gets a warning.
        return (use.HasWords || values.Different.Count <= MaxStates) && unknown.Find(ColumnValues.CanBeState) is { } word
            ? AskForWord(column, word)
            : null;
    }

    /// <summary>The user's own words can reverse yes and no, as under the heading "Hide", so these are then asked about too.</summary>
    private bool IsKnown(ColumnUse use, string word) =>
        map.Understands(use.Destination, word)
        && !(use.HasWords && (YesNo.Parse(word) is not null || use.Destination == Destination.BackOrders));

    private bool IsUnexplained(int column) => _uses.IsFree(column) && !map.IsReason(column) && !map.Format.IsOwnColumn(column);

    private bool CanDecide(int column)
    {
        var values = columns[column];
        return values.HasTwoStates
            || FindStateWords(values.Different).Any()
            || ListFurtherPrices(column).Length > 0
            || (!map.Stock.HasColumns && (values.HasQuantities || values.HasSomeDates))
            || (!map.Stock.HasColumns && _uses.Find(Destination.Visible) is null && values.HasSeveralStates);
    }

    private Destination[] ListFurtherPrices(int column) =>
        LacksPrices && columns[column].HasAmounts && (columns[column].HasFewStates || columns[column].HasQuantities)
            ? [Destination.Price]
            : FurtherPrices?.ListMeanings(column) ?? [];

    private Question AskForMeaning(int column)
    {
        var values = columns[column];
        var prices = ListFurtherPrices(column);
        var (heading, examples) = (map.Table.GetHeading(column), Quote(values.Different.Take(MaxStates)));
        var text =
            prices.Length > 0 && !values.HasFewStates && !values.HasQuantities
                ? T("Is the column “{0}” a price that customers see? It has {1}.", heading, examples)
                : T("Does the column “{0}” say whether a product is hidden or sold? It has {1}.", heading, examples);
        var uses = prices.Select(price => new ColumnUse(price)).Concat(ColumnAnswers.ListStates(values));
        var answers = uses.Select(use => Answer.Use(column, use)).ToList();
        if (prices.Length == 0)
            answers.Add(Answer.Use(column, Destination.Attribute, T("No, show it as an attribute")));
        return new Question(text, [.. answers, Answer.Ignore([column], T("No, don’t use it"))]) { Column = column };
    }

    private Question AskForWord(int column, string word) =>
        new(
            T("What does “{0}” in the column “{1}” mean?", word, map.Table.GetHeading(column)),
            [.. ColumnAnswers.ListForWord(column, _uses.GetUse(column), word), Answer.Ignore([column], T("Don’t use this column"))]
        );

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
