using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Values;

/// <summary>Reads the initial likes of a product as any region writes them.</summary>
internal static partial class LikesCells
{
    /// <summary>Longer than any way to write a valid count.</summary>
    private const int MaxLength = 100;

    /// <summary>Returns the digits of the count.</summary>
    /// <param name="isNew">Whether the row adds a product. The counted likes of an existing one can exceed the limit.</param>
    internal static CellValue Read(CellInput input, bool isNew)
    {
        var typed = PastedText.RemoveMarks(input.Text);
        var text = input.Cell.Number ?? (typed.Length > MaxLength ? typed : RemoveFormat(typed));
        var likes = LikesField.Parse(text, out var fault);
        if (fault is not null && (isNew || fault != FieldFault.TooLarge))
            return CellValue.Invalid(FieldErrors.ForLikes(fault.Value, input.Heading));

        var isAmbiguous = isNew && likes > 0 && Ambiguous.IsMatch(typed);
        return new CellValue(likes.ToString(CultureInfo.InvariantCulture))
        {
            Warning = isAmbiguous ? T("{0}: “{1}” is read as {2}.", input.Heading, input.Text, text) : null,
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

    /// <summary>In India, all groups but the last have two digits.</summary>
    [GeneratedRegex(
        @"^(?<whole>[1-9][0-9]{0,2}([.,'’\s])(?:(?:[0-9]{3}\1)*|(?:[0-9]{2}\1)*)[0-9]{3})(?:(?!\1)[.,]0+)?$",
        RegexOptions.None,
        5000
    )]
    private static partial Regex Grouped { get; }

    /// <summary>Matches numbers that are whole with both meanings of the separator.</summary>
    [GeneratedRegex("^[0-9]{1,3}[.,]000$", RegexOptions.None, 5000)]
    private static partial Regex Ambiguous { get; }
}
