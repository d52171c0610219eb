using Microsoft.AspNetCore.Html;

namespace Admin.Api.Dashboard.Users;

internal static class EmailBreaks
{
    /// <summary>Lets a narrow column break an address before its @ or a dot, instead of inside a word.</summary>
    internal static IHtmlContent Add(string? address)
    {
        var html = new HtmlContentBuilder();
        var rest = address.AsSpan();
        while (rest.Length > 1 && rest[1..].IndexOfAny('@', '.') is >= 0 and var at)
        {
            html.Append(rest[..(at + 1)].ToString()).AppendHtml("<wbr>");
            rest = rest[(at + 1)..];
        }

        return html.Append(rest.ToString());
    }
}
