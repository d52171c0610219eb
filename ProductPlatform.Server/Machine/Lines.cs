namespace ProductPlatform.Server.Machine;

/// <summary>Changes single lines in the text of a file that belongs to another program.</summary>
internal static class Lines
{
    /// <summary>Adds the line, unless the text has it.</summary>
    public static string Append(string text, string line) =>
        text.Split('\n').Contains(line) ? text
        : text is "" or [.., '\n'] ? $"{text}{line}\n"
        : $"{text}\n{line}\n";

    public static string Remove(string text, string line) => string.Join('\n', text.Split('\n').Where(other => other != line));
}
