using System.Text.RegularExpressions;
using AngleSharp.Html;
using AngleSharp.Html.Parser;
using AngleSharp.Text;

namespace Admin.Api.Fields;

/// <summary>Converts the descriptions of shop programs to plain text. It builds no tree, so deep nesting costs nothing.</summary>
internal static partial class HtmlText
{
    /// <summary>Only common tags count, so that a plain text such as "Size &lt;M&gt;" stays as it is.</summary>
    internal static bool IsHtml(string text) => Markup.IsMatch(text);

    /// <summary>Decodes only entities that end with a semicolon, so that "AT&amp;T" and the query of an address stay.</summary>
    internal static string DecodeEntities(string text) => Entity.Replace(text, match => Decode(match.Value));

    /// <param name="hasOwnLines">Whether line breaks count beside tags, as they do in WordPress.</param>
    internal static string ToPlainText(string html, bool hasOwnLines = false)
    {
        var keepsLines = hasOwnLines || !LineTag.IsMatch(html);
        using var source = new TextSource(html);
        using var tokenizer = new HtmlTokenizer(source, HtmlEntityProvider.Resolver);
        var text = new StringBuilder();
        var isCode = false;
        var followsBlock = false;
        while (tokenizer.Get() is { Type: not HtmlTokenType.EndOfFile } token)
        {
            if (token.Type is HtmlTokenType.StartTag or HtmlTokenType.EndTag)
            {
                var isStart = token.Type == HtmlTokenType.StartTag;
                isCode = isStart && token.Name is "script" or "style";
                tokenizer.State = isCode ? HtmlParseMode.Rawtext : HtmlParseMode.PCData;
                text.Append(GetSeparator(token.Name, isStart));
                followsBlock = GetSeparator(token.Name, isStart: true).Length > 0;
            }
            else if (token.Type == HtmlTokenType.Character && !isCode)
            {
                var isBetweenBlocks = followsBlock && string.IsNullOrWhiteSpace(token.Data);
                text.Append(keepsLines && !isBetweenBlocks ? token.Data : token.Data.Replace('\n', ' '));
            }
        }

        var lines = text.ToString().Split('\n').Select(line => Spaces.Replace(line, " ").Trim());
        return EmptyLines.Replace(string.Join('\n', lines), "\n\n").Replace("•\n\n", "• ", StringComparison.Ordinal).Trim();
    }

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

    private static string GetSeparator(string tag, bool isStart) =>
        tag switch
        {
            "p" or "h1" or "h2" or "h3" or "h4" or "h5" or "h6" or "ul" or "ol" or "table" or "blockquote" or "hr" => "\n\n",
            "li" when isStart => "\n• ",
            "br" or "tr" or "dt" or "dd" when isStart => "\n",
            "div" => "\n",
            "td" or "th" => " ",
            _ => "",
        };

    [GeneratedRegex(
        @"</[a-z][a-z0-9]{0,20}>|<(p|br|li|div|img|meta|hr)[\s/>]|&(#x?[0-9a-f]{1,7}|[a-z]{2,8});",
        RegexOptions.IgnoreCase,
        5000
    )]
    private static partial Regex Markup { get; }

    [GeneratedRegex(@"<(p|br)[\s/>]", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex LineTag { get; }

    [GeneratedRegex(@"\s+", RegexOptions.None, 5000)]
    private static partial Regex Spaces { get; }

    [GeneratedRegex(@"\n{3,}", RegexOptions.None, 5000)]
    private static partial Regex EmptyLines { get; }
}
