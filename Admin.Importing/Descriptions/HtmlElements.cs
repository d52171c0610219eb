using System.Collections.Frozen;

namespace Admin.Importing.Descriptions;

/// <summary>The kinds of HTML elements, by their names in lowercase.</summary>
internal static class HtmlElements
{
    internal static readonly FrozenSet<string> Paragraphs = Create("p h1 h2 h3 h4 h5 h6 ul ol table blockquote hr");

    /// <summary>The other elements that have lines of their own.</summary>
    internal static readonly FrozenSet<string> Blocks = Create(
        "address article aside body caption center dd details dialog dir div dl dt fieldset figcaption figure footer form header hgroup "
            + "legend li listing main menu nav optgroup option pre search section summary tbody textarea tfoot thead tr xmp"
    );

    /// <summary>Elements without content and without an end tag.</summary>
    internal static readonly FrozenSet<string> Void = Create("area base br col embed hr img input link meta param source track wbr");

    /// <summary>Invisible elements whose content isn't parsed as markup.</summary>
    internal static readonly FrozenSet<string> Raw = Create("script style title iframe noscript noembed noframes");

    /// <summary>Elements whose text is invisible, is only a substitute for a player, or is struck out.</summary>
    internal static readonly FrozenSet<string> Omitted = Create("template svg datalist video audio canvas object del s strike");

    /// <summary>Other elements that old editors write in capitals and often leave open.</summary>
    internal static readonly FrozenSet<string> Inline = Create("a b big em font head html i nobr small span strong sub sup td th tt u");

    /// <summary>Whether a start tag ends an open element whose end tag is optional.</summary>
    internal static bool Ends(string open, string next) =>
        open switch
        {
            "p" => Paragraphs.Contains(next) || Blocks.Contains(next) || next is "td" or "th",
            "li" or "tr" or "option" => next == open,
            "dt" or "dd" => next is "dt" or "dd",
            "td" or "th" => next is "td" or "th" or "tr",
            _ => false,
        };

    private static FrozenSet<string> Create(string names) => names.Split(' ').ToFrozenSet(StringComparer.Ordinal);
}
