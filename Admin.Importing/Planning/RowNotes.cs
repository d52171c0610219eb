using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>What is wrong with one row, and what the user should check.</summary>
internal sealed class RowNotes
{
    internal List<string> Errors { get; } = [];

    internal List<string> Warnings { get; } = [];

    /// <inheritdoc cref="ImportLine.Doubt"/>
    internal string? Doubt { get; private set; }

    /// <summary>Adds a warning about a value that is left out or guessed.</summary>
    internal void AddDoubt(string warning)
    {
        Warnings.Add(warning);
        Doubt ??= warning;
    }

    internal void LeaveOut(string error) => AddDoubt($"{error} {T("The value isn’t imported.")}");

    /// <summary>Adds what is to be said about an optional value.</summary>
    internal void Add(CellValue value)
    {
        if (value.Error is { } error)
            LeaveOut(error);
        else if (value is { Warning: { } guess, IsGuess: true })
            AddDoubt(guess);
        else if (value.Warning is { } warning)
            Warnings.Add(warning);
    }
}
