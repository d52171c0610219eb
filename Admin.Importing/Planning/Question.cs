using Admin.Importing.Columns;

namespace Admin.Importing.Planning;

/// <summary>What the file doesn't say. The preview offers no import until the user has answered.</summary>
public sealed record Question(string Text, IReadOnlyList<Answer> Answers);

/// <summary>Gives a column its meaning.</summary>
public sealed record Answer(int Column, ColumnMeaning Meaning)
{
    public string Label { get; init; } = Meaning.GetLabel();

    /// <summary>Whether the column also becomes that of the price.</summary>
    public bool IsPrice { get; init; }
}
