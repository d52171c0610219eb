namespace Admin.Importing.Spreadsheets;

public static class Excerpt
{
    /// <summary>More than any valid title or picture has.</summary>
    private const int MaxLength = 400;

    /// <summary>Shortens the text of a cell for a page or a message. A cell can have millions of characters.</summary>
    public static string From(string text, int maxLength = MaxLength) =>
        text.Length <= maxLength ? text : string.Concat(text.EnumerateRunes().Take(maxLength / 2)) + "…";
}
