namespace Admin.Api.Dashboard.Forms;

internal enum InputKind
{
    /// <summary>An input with one line, or a select.</summary>
    Line,
    Paragraphs,
    Box,

    /// <summary>Check boxes with one name. Each of them is merged by itself.</summary>
    Boxes,
}

/// <summary>A saved value as the input of a form shows it, for <see cref="FormMerge"/>.</summary>
internal sealed record SavedField(string Name, string Label, string Text, InputKind Kind)
{
    internal const string Ticked = "true";
    internal const string Unticked = "false";

    /// <summary>Fields of one group count as one, and have the same label.</summary>
    internal string? Group { get; init; }

    /// <summary>The names of other fields that a change of this one also sets.</summary>
    internal IReadOnlyList<string> Overwrites { get; init; } = [];

    /// <summary>Returns the words for a value that isn't empty, such as the label of an option.</summary>
    internal Func<string, string> Describe { get; init; } = text => text;

    /// <summary>A browser removes the line breaks from such an input.</summary>
    internal static SavedField Line(string name, string label, string? text) =>
        new(name, label, string.Concat((text ?? "").Split('\r', '\n')), InputKind.Line);

    internal static SavedField Paragraphs(string name, string label, string? text) =>
        new(name, label, (text ?? "").ReplaceLineEndings("\n"), InputKind.Paragraphs);

    internal static SavedField Box(string name, string label, bool isTicked) =>
        new(name, label, isTicked ? Ticked : Unticked, InputKind.Box) { Describe = _ => isTicked ? T("yes") : T("no") };

    internal static SavedField Boxes(string name, string label, IEnumerable<string> ticked) =>
        new(name, label, string.Join(',', ticked), InputKind.Boxes);

    internal static string[] Split(string ticked) => ticked.Split(',', StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Returns null if the form lacks the input. A box without a tick sends nothing, so it is never missing.</summary>
    internal string? Read(IFormCollection form) =>
        Kind switch
        {
            InputKind.Box => bool.TryParse(form[Name].FirstOrDefault(), out var isTicked) && isTicked ? Ticked : Unticked,
            InputKind.Boxes => form[Name].ToString(),
            _ => form[Name].FirstOrDefault(),
        };

    /// <summary>Browsers send line breaks as CRLF, and no form saves the space around a text.</summary>
    internal bool AreSame(string first, string second) =>
        Kind == InputKind.Boxes
            ? Split(first).ToHashSet().SetEquals(Split(second))
            : first.ReplaceLineEndings("\n").Trim() == second.ReplaceLineEndings("\n").Trim();

    internal IEnumerable<string> DescribeValues()
    {
        string[] values = Kind == InputKind.Boxes ? Split(Text) : [Text];
        return values.Where(value => value != "").Select(Describe);
    }
}
