using System.Text.RegularExpressions;

namespace Admin.Api.Fields;

internal static partial class TypedLinks
{
    /// <summary>Adds the scheme that people leave out, as in <c>hello@example.com</c> or <c>example.com/shop</c>.</summary>
    internal static string Complete(string input) =>
        input.Trim() switch
        {
            { Length: > 2000 } => input,
            var text when MailAddress.IsMatch(text) => "mailto:" + text,
            var text when text.StartsWith("www.", StringComparison.OrdinalIgnoreCase) || WebAddress.IsMatch(text) => "https://" + text,
            _ => input,
        };

    [GeneratedRegex(@"^[\w.+-]+@[\w-]+(\.[\w-]+)+(\?.*)?$", RegexOptions.None, 5000)]
    private static partial Regex MailAddress { get; }

    /// <summary>The name of a file, such as <c>mug.html</c>, is no host.</summary>
    [GeneratedRegex(@"^([a-z0-9-]+\.)+(?!(html?|php|aspx?|pdf|jpe?g|png|webp|gif)\b)[a-z]{2,}([/?].*)?$", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex WebAddress { get; }
}
