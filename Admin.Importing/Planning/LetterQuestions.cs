using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;

namespace Admin.Importing.Planning;

/// <summary>Asks whether the letters of a file are those that its author has typed.</summary>
public static class LetterQuestions
{
    private static readonly ContentField[] Texts = [ProductField.Title, ProductField.Category, ProductField.Description];

    /// <summary>Returns null for a workbook, and for a text whose encoding is beyond doubt.</summary>
    public static Question? AskForEncoding(Spreadsheet file)
    {
        if (file is not TextFile { Decoded: { IsReliable: false } text })
            return null;

        var cause = text.IsGuessed
            ? T("This file isn’t saved as UTF-8, so its encoding is uncertain. Which of these shows its letters correctly?")
            : T(
                "Line {0} has bytes that aren’t valid in the encoding {1}. Correct it, or choose another encoding.",
                text.InvalidLine,
                text.Encoding.WebName
            );
        var answers =
            from reading in text.ListReadings()
            let label = $"{reading.Words} · {TextEncodings.GetLabel(reading.Encoding)}"
            select new Answer(label, ImportChoices.EncodingName, reading.Encoding.WebName);
        return new Question($"{cause} {T("A workbook (.xlsx) or a file saved as CSV UTF-8 needs no answer.")}", [.. answers]);
    }

    /// <summary>Asks about the first new text that seems to have lost letters. Stored letters are kept without a question.</summary>
    internal static Question? AskAboutMarks(IEnumerable<ImportLine> lines, ImportChoices choices)
    {
        var damaged =
            from line in choices.Find(ImportChoices.MarksName) is null ? lines : []
            where line.Outcome is RowOutcome.Added or RowOutcome.Changed
            from field in Texts
            let text = field.Format(line.After.Content)
            where LostLetters.AreLikelyIn(text) && (line.Before is null || text != field.Format(line.Before.Content))
            select T(
                "In line {0}, “{1}” has question marks. Excel’s plain CSV writes them for letters of other languages. Save the original as a workbook (.xlsx) or as CSV UTF-8, and import that.",
                line.Number,
                Excerpt.From(text, maxLength: 80)
            );
        return damaged.FirstOrDefault() is { } cause
            ? new Question(cause, [new Answer(T("The question marks are right"), ImportChoices.MarksName, ImportChoices.Keep)])
            : null;
    }
}
