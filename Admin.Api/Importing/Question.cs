using Admin.Api.Importing.Columns;

namespace Admin.Api.Importing;

/// <summary>What the file doesn't say. The preview offers no import until the user has answered.</summary>
internal sealed record Question(string Text, IReadOnlyList<Answer> Answers);

/// <summary>Gives a column its meaning.</summary>
internal sealed record Answer(int Column, ColumnMeaning Meaning)
{
    internal string Label { get; init; } = Meaning.GetLabel();

    /// <summary>Whether the column also becomes that of the price.</summary>
    internal bool IsPrice { get; init; }
}
