using Microsoft.AspNetCore.Html;
using ProductPlatform.Text.Links;

namespace Main.Api.Storefront;

/// <summary>Encodes plain text as HTML in which web addresses, email addresses and phone numbers are links.</summary>
internal static class LinkedText
{
    /// <param name="country">The shop's country, which completes local phone numbers.</param>
    internal static IHtmlContent Create(string text, string? country)
    {
        var html = new HtmlContentBuilder();
        var end = 0;
        foreach (var link in TypedLinks.FindWithPhoneNumbers(text, country))
        {
            html.Append(text[end..link.Index])
                .AppendFormat("""<a href="{0}">{1}</a>""", link.Address, text.Substring(link.Index, link.Length));
            end = link.Index + link.Length;
        }

        return html.Append(text[end..]);
    }
}
