using System.Text.RegularExpressions;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Text;

namespace Admin.Importing.Descriptions;

/// <summary>Converts the descriptions of shop programs to plain text.</summary>
internal static partial class HtmlText
{
    /// <summary>Only common tags count, so that a plain text such as "Size &lt;M&gt;" stays as it is.</summary>
    internal static bool IsHtml(string text) => Markup.IsMatch(text);

    /// <summary>Decodes only entities that end with a semicolon, so that "AT&amp;T" and the query of an address stay.</summary>
    internal static string DecodeEntities(string text) => Entity.Replace(text, match => Decode(match.Value));

    /// <param name="hasOwnLines">Whether line breaks count beside tags, as they do in WordPress.</param>
    internal static string ToPlainText(string html, bool hasOwnLines = false) =>
        new HtmlConverter(html, keepsLines: hasOwnLines || !LineTag.IsMatch(html)).Convert();

    private static string Decode(string entity)
    {
        if (entity[1] != '#')
            return HtmlEntityProvider.Resolver.GetSymbol(entity[1..]) ?? entity;

        // The tokenizer knows the numbers that browsers read as Windows-1252, such as 146.
        using var source = new TextSource(entity);
        using var tokenizer = new HtmlTokenizer(source, HtmlEntityProvider.Resolver);
        return tokenizer.Get().Data;
    }

    [GeneratedRegex("&(?:#[0-9]{1,7}|#[xX][0-9A-Fa-f]{1,6}|[A-Za-z][A-Za-z0-9]{1,31});", RegexOptions.None, 5000)]
    private static partial Regex Entity { get; }

    [GeneratedRegex(
        @"</[a-z][a-z0-9]{0,20}>|<(p|br|li|div|img|meta|hr|iframe)[\s/>]|&(#x?[0-9a-f]{1,7}|[a-z]{2,8}[0-9]{0,2});|<!--",
        RegexOptions.IgnoreCase,
        5000
    )]
    private static partial Regex Markup { get; }

    [GeneratedRegex(@"<(p|br)[\s/>]", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex LineTag { get; }
}
