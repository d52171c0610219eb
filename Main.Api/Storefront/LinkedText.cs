using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>Encodes plain text as HTML in which web and email addresses are links.</summary>
internal static partial class LinkedText
{
    internal static IHtmlContent Create(string text)
    {
        var html = new HtmlContentBuilder();
        var end = 0;
        foreach (Match match in Addresses().Matches(text))
        {
            var shown = TrimPunctuation(match.Value);
            var address = GetScheme(match) + shown;
            if (!ProductDetails.IsLink(address))
                continue;

            html.Append(text[end..match.Index]).AppendFormat("""<a href="{0}">{1}</a>""", address, shown);
            end = match.Index + shown.Length;
        }

        return html.Append(text[end..]);
    }

    private static string GetScheme(Match match)
    {
        if (match.Groups["mail"].Success)
            return "mailto:";
        return match.Groups["www"].Success ? "https://" : "";
    }

    /// <summary>Removes the punctuation of the sentence. A closing parenthesis belongs to the address if that has the opening one.</summary>
    private static string TrimPunctuation(string address)
    {
        var rest = address.AsSpan();
        while (
            rest is [.., '.' or ',' or ';' or ':' or '!' or '?' or '\'' or ']'] || (rest is [.., ')'] && rest.Count(')') > rest.Count('('))
        )
        {
            rest = rest[..^1];
        }

        return rest.ToString();
    }

    [GeneratedRegex(
        """(?<![a-z0-9\u00C0-\u024F._%+@/-])(?:(?:https?://|(?<www>www\.))[^\s<>"“”‘’«»、。，（）「」]+|(?<mail>[a-z0-9._+-]{1,64}@[a-z0-9-]+(?:\.[a-z0-9-]+)*\.[a-z]{2,}))""",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex Addresses();
}
