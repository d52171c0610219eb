using Admin.Importing.Columns;
using Admin.Importing.Fields;
using Admin.Importing.Formats;

namespace Admin.Importing.Planning;

/// <summary>What the user has chosen in the preview. A missing choice is recognized from the file.</summary>
/// <param name="HeaderRow">The row with the names of the columns; 0 if there is none.</param>
/// <param name="Columns">The column of each field.</param>
public sealed record TableChoices(FormatKind? Format = null, int? HeaderRow = null, IReadOnlyDictionary<ProductField, int>? Columns = null)
{
    public ColumnChoice? SalePrice { get; init; }

    public ColumnChoice? Discount { get; init; }

    public MeaningChoices Meanings { get; init; } = MeaningChoices.None;

    /// <summary>Returns the choices with further meanings. Of two for one column, the later one counts.</summary>
    public TableChoices With(params IEnumerable<Answer> answers)
    {
        var meanings = Meanings.ByColumn.ToDictionary();
        var columns = Columns?.ToDictionary();
        foreach (var answer in answers)
        {
            meanings[answer.Column] = answer.Meaning;
            if (answer.IsPrice && columns is not null)
                columns[ProductField.Price] = answer.Column;
        }

        return this with
        {
            Meanings = new MeaningChoices(meanings),
            Columns = columns,
        };
    }
}

/// <param name="Column">Null if the user wants none.</param>
public sealed record ColumnChoice(int? Column)
{
    /// <summary>The form names combined columns by the first of them.</summary>
    public int[] Select(int[] recognized) =>
        Column switch
        {
            null => [],
            { } column when recognized is [var first, ..] && first == column => recognized,
            { } column => [column],
        };
}
