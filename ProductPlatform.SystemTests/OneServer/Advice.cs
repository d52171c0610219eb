using System.Net;
using System.Text.RegularExpressions;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Reads the commands that the platform tells its owner to run.</summary>
internal static partial class Advice
{
    /// <summary>Returns the first command of an output, at or after a word, without <c>sudo</c>.</summary>
    public static string FindCommand(string output, string after = "")
    {
        const string sudo = "sudo ";
        var start = output.IndexOf(sudo, output.IndexOf(after, StringComparison.Ordinal), StringComparison.Ordinal);
        Assert.True(start >= 0, output);
        return output[(start + sudo.Length)..].Split('\n', '\'')[0].Split(" (")[0];
    }

    public static string FindOnPage(string html) => WebUtility.HtmlDecode(html.Split(["<code>", "</code>"], StringSplitOptions.None)[1]);

    /// <summary>Returns the subjects of the notes in the output of <c>status</c>.</summary>
    public static IEnumerable<string> ListNotes(string status) => Note().Matches(status).Select(note => note.Groups[1].Value);

    [GeneratedRegex(@"^note +(\w+)", RegexOptions.Multiline)]
    private static partial Regex Note();
}
