using Admin.Importing.Columns;

namespace Admin.Importing.Planning;

/// <summary>Lists what the values of a column can mean.</summary>
public static class ColumnAnswers
{
    /// <summary>Returns the ways to read a column as a switch. One with many values can still be filled or empty, as a date of sale is.</summary>
    public static IEnumerable<ColumnUse> ListSwitches(ColumnValues values)
    {
        if (!values.HasFewStates && !(values.HasGaps && values.Different.Count > 0))
            return [];

        var (word, other) = values switch
        {
            { HasFewStates: false } => (ColumnUse.AnyWord, ""),
            { Different: [var first, var second] } => (first, second),
            _ => (values.Different[0], values.HasGaps ? "" : null),
        };
        (string? Word, string? Other)[] pairs = [(word, other), (other, word)];
        var marked = Array.FindAll(pairs, pair => pair.Word is { Length: > 0 });
        return
        [
            .. pairs.Select(pair => ColumnUse.Switch(Destination.Visible, pair.Other, pair.Word)),
            .. pairs.Select(pair => ColumnUse.Switch(Destination.Sold, pair.Word, pair.Other)),
            .. marked.Select(pair => ColumnUse.Switch(Destination.Reserved, pair.Word, pair.Other)),
            .. marked.Select(pair => ColumnUse.Switch(Destination.ShowsPrice, pair.Other, pair.Word)),
            .. marked.Select(pair => ColumnUse.Switch(Destination.BackOrders, pair.Word, pair.Other)),
        ];
    }

    /// <summary>Returns the likely states of a column whose meaning is unknown. The page offers the others in its list of columns.</summary>
    internal static IEnumerable<ColumnUse> ListStates(ColumnValues values)
    {
        if (values.HasFewStates || values.HasSomeDates)
        {
            Destination[] likely = [Destination.Visible, Destination.Sold];
            foreach (var use in ListSwitches(values).Where(use => likely.Contains(use.Destination)))
                yield return use;
        }
        else if (!values.HasQuantities && !values.HasAmounts)
        {
            yield return new ColumnUse(Destination.Visible);
            yield return new ColumnUse(Destination.State);
        }

        if (values.HasQuantities || values.Different.All(text => text.All(char.IsDigit)))
            yield return new ColumnUse(Destination.Quantity);
    }

    /// <summary>Returns the meanings of one further word. The other words of the column keep theirs.</summary>
    internal static IEnumerable<Answer> ListForWord(int column, ColumnUse use, string word)
    {
        WordMeaning[] states = [WordMeaning.Available, WordMeaning.Reserved, WordMeaning.Sold];
        WordMeaning[] meanings = use.Destination switch
        {
            var visible when visible == Destination.Visible => [WordMeaning.Yes, WordMeaning.No, .. states],
            var stock when Destination.Stocks.Contains(stock) => [.. states, WordMeaning.Hidden],
            _ => [WordMeaning.Yes, WordMeaning.No],
        };
        return from meaning in meanings
            let alone = new ColumnUse(use.Destination, (meaning, word))
            let label = alone.Describe((meaning, word)) ?? (meaning == WordMeaning.Yes ? T("yes") : T("no"))
            select Answer.Use(column, use.With(meaning, word), label);
    }
}
