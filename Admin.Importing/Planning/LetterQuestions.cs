using Admin.Importing.Fields;
using Admin.Importing.Spreadsheets;
using Admin.Importing.Values;
using ProductPlatform.Catalogue;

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
            from text in ListTexts(line.After.Content)
            where LostLetters.AreLikelyIn(text) && (line.Before is null || !ListTexts(line.Before.Content).Contains(text))
            select T(
                "In line {0}, “{1}” has question marks. Excel’s plain CSV writes them for letters of other languages. Save the original as a workbook (.xlsx) or as CSV UTF-8, and import that.",
                line.Number,
                Shorten(text)
            );
        return damaged.FirstOrDefault() is { } cause
            ? new Question(cause, [new Answer(T("The question marks are right"), ImportChoices.MarksName, ImportChoices.Keep)])
            : null;
    }

    /// <summary>Asks about the first change that only reads the bytes of the stored text in another encoding.</summary>
    internal static Question? AskAboutMisreading(IEnumerable<ImportLine> lines, ProductTable table)
    {
        var isConfirmed = table.Choices.Find(ImportChoices.MarksName) is not null;
        if (isConfirmed || table.File is not TextFile { Decoded.Encoding: var used } || DecodedText.IsUnicode(used))
            return null;

        var misread =
            from line in lines
            where line.Outcome == RowOutcome.Changed
            from field in Texts
            let text = field.Format(line.After.Content)
            let stored = field.Format(line.Before!.Content)
            where text != stored && !Ascii.IsValid(text)
            from other in TextEncodings.Usual
            where other.GetString(used.GetBytes(text)) == stored
            select new Question(
                T(
                    "In line {0}, only the encoding makes “{1}” differ from the stored “{2}”. Which is right?",
                    line.Number,
                    Shorten(text),
                    Shorten(stored)
                ),
                [
                    new Answer($"{Shorten(stored)} · {TextEncodings.GetLabel(other)}", ImportChoices.EncodingName, other.WebName),
                    new Answer($"{Shorten(text)} · {TextEncodings.GetLabel(used)}", ImportChoices.MarksName, ImportChoices.Keep),
                ]
            );
        return misread.FirstOrDefault();
    }

    private static IEnumerable<string> ListTexts(ProductContent content) =>
        Texts
            .Select(field => field.Format(content))
            .Concat(content.Details.Attributes.SelectMany(attribute => attribute.Values.Prepend(attribute.Name)));

    private static string Shorten(string text) => Excerpt.From(text, maxLength: 80);
}
