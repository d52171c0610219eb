using System.Text.RegularExpressions;
using Admin.Api.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Fields;

/// <summary>The initial count of a new product. An import never changes the likes of an existing one.</summary>
internal sealed partial class LikesField : ProductField
{
    internal override string Name => "likes";

    internal override string Label => T("Initial likes");

    internal override Vocabulary Headings { get; } =
        new("likes, initial likes, Start-Likes, me gusta, me gusta iniciales, j’aime, j’aime initiaux");

    /// <summary>An empty field or cell means no likes.</summary>
    internal static ulong Parse(string? text, out FieldFault? fault) => LikesRule.Parse(string.IsNullOrEmpty(text) ? "0" : text, out fault);

    internal override object Export(Product product) => product.Likes;

    internal override string Read(Cell cell) => cell.Number ?? cell.Text;

    internal override ProductDraft Import(FieldInput input, ProductDraft draft)
    {
        var text = input.Cell.Number ?? RemoveFormat(input.Text);
        var likes = Parse(text, out var fault);
        // Counted likes can exceed the limit of initial ones.
        var isCounted = input.Row.Stored is not null && fault == FieldFault.TooLarge;
        if (fault is not null && !isCounted)
            input.Row.Errors.Add(FieldErrors.ForLikes(fault.Value, input.Heading));
        if (input.Row.Stored is null && likes > 0 && Ambiguous.IsMatch(input.Text))
            input.Row.Warnings.Add(T("{0}: “{1}” is read as {2}.", input.Heading, input.Text, text));

        return draft with
        {
            InitialLikes = likes,
        };
    }

    /// <summary>Likes are whole numbers, so a separator before three digits groups thousands in every language.</summary>
    private static string RemoveFormat(string text)
    {
        if (Grouped.Match(text) is { Success: true } match)
            return string.Concat(match.Groups["whole"].Value.Where(char.IsAsciiDigit));

        var isNumber = decimal.TryParse(text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number);
        return isNumber ? number.ToString(CultureInfo.InvariantCulture) : text;
    }

    [GeneratedRegex(@"^(?<whole>[1-9][0-9]{0,2}([.,'’\s])[0-9]{3}(?:\1[0-9]{3})*)(?:(?!\1)[.,]0+)?$", RegexOptions.None, 5000)]
    private static partial Regex Grouped { get; }

    /// <summary>Matches numbers that are whole with both meanings of the separator.</summary>
    [GeneratedRegex("^[0-9]{1,3}[.,]000$", RegexOptions.None, 5000)]
    private static partial Regex Ambiguous { get; }
}
