using Admin.Importing.Columns;

namespace Admin.Importing.Planning;

/// <summary>What the file doesn't say. Nothing is imported until the user has answered.</summary>
public sealed record Question(string Text, IReadOnlyList<Answer> Answers)
{
    /// <summary>The column whose meaning is unknown. A page can list many such questions as one.</summary>
    public int? Column { get; init; }

    /// <summary>Tells a program what to send.</summary>
    public string DescribeAnswers() =>
        T("Answer with one of these arguments: {0}.", string.Join("; ", Answers.Select(answer => $"{answer.Choices} ({answer.Label})")));
}

/// <param name="Choices">The arguments that the answer adds to the request.</param>
public sealed record Answer(string Label, ImportChoices Choices)
{
    /// <summary>Whether a choice that the user makes together with the answer wins over it.</summary>
    public bool YieldsToChoices { get; init; }

    internal Answer(string label, string name, string value)
        : this(label, ImportChoices.None.With(name, value)) { }

    public static Answer Use(int column, ColumnUse use, string? label = null) =>
        new(label ?? use.Label, ImportChoices.GetName(column), use.ToString());

    public static Answer Use(int column, Destination destination, string? label = null) => Use(column, new ColumnUse(destination), label);

    public static Answer Ignore(IEnumerable<int> columns, string label) =>
        new(label, columns.Aggregate(ImportChoices.None, (all, column) => all.With(Use(column, ColumnUse.Unused).Choices)));
}
