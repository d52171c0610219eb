using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Formats;

/// <param name="Path">The names from the top category down; empty if the product has no category.</param>
/// <param name="IsGuess">Whether the cell seems to list several categories, but could also be one name.</param>
public sealed record CategoryCell(string[] Path, bool IsGuess = false);

/// <summary>Splits the lists and the paths that programs write into one cell.</summary>
public static partial class CellLists
{
    /// <summary>More than a category with all its parents can need.</summary>
    private const int MaxCategoriesLength = 10_000;

    /// <summary>The search for the end of the first picture stops far beyond the longest valid address.</summary>
    private const int MaxPictureLength = 2_000;

    private static readonly Vocabulary PluralHeadings = new("categories, Kategorien, categorías");

    /// <summary>Wix separates collections with semicolons.</summary>
    private static readonly Vocabulary CollectionHeadings = new("collection, collections");

    private static readonly Vocabulary NoCategory = new(
        "uncategorized, uncategorised, unkategorisiert, sin categorizar, non classé, default category"
    );

    public static string[] SplitPictures(string text) =>
        PictureSeparator.Match(text, 0, Math.Min(text.Length, MaxPictureLength)) is { Success: true } separator
            ? [text[..separator.Index], text[(separator.Index + separator.Length)..]]
            : [text];

    /// <summary>Splits only before a further web address, so that any other text stays whole.</summary>
    public static string[] SplitAddresses(string text) => AddressSeparator.Split(text, 2);

    /// <summary>A comma is common in the name of a category, so it separates categories only with further evidence.</summary>
    public static CategoryCell ReadCategory(string heading, string text)
    {
        if (text.Length > MaxCategoriesLength)
            return new CategoryCell([text]);

        if (CollectionHeadings.Contains(heading) && text.Split(';', 2, StringSplitOptions.RemoveEmptyEntries) is [var first, _])
            return new CategoryCell(GetPath(first), IsGuess: true);

        var items = text.Split([',', ';', '|', '\n'], StringSplitOptions.RemoveEmptyEntries);
        var paths = items.Count(item => SplitPath(item).Length > 1);
        var isList =
            items.Length > 1
            && (
                paths > 1
                || (PluralHeadings.OccursIn(heading) && (paths > 0 || !text.Contains(", ", StringComparison.Ordinal)))
                || (paths == 0 && text.Length > ProductDetails.MaxCategoryLength)
            );
        if (!isList)
            return new CategoryCell(GetPath(text));

        // PrestaShop lists its top category, Home, for most products.
        var listed = items.Select(GetPath).Where(path => path.Length > 0).OrderBy(path => path is ["Home"]);
        return new CategoryCell(listed.FirstOrDefault([]), IsGuess: true);
    }

    /// <summary>Returns the names in a path, without the placeholders that programs use for no category.</summary>
    public static string[] GetPath(string text) => Array.FindAll(SplitPath(text), name => !NoCategory.Contains(name));

    /// <summary>Slashes are common in names, as in "Cups / Mugs / Glasses". They separate only below the root that a program writes.</summary>
    private static string[] SplitPath(string text)
    {
        var names = PathSeparator.Split(text);
        if (names.Length == 1 && SlashRoot.Match(text) is { Success: true } root)
            names = text.Split(root.Groups["separator"].Value);

        return [.. names.Select(name => name.Trim()).Where(name => name.Length > 0)];
    }

    /// <summary>An address can contain a semicolon, but a name without a folder ends at one.</summary>
    [GeneratedRegex(
        @", |\n|[,;| ](?=https?://)|(?<=\.(?:jpe?g|png|webp|gif|avif|svg))[,;|]|[;|](?<=^[^/:;|]+.)",
        RegexOptions.IgnoreCase,
        5000
    )]
    private static partial Regex PictureSeparator { get; }

    [GeneratedRegex(@"[,;|\s](?=https?://)", RegexOptions.IgnoreCase, 5000)]
    private static partial Regex AddressSeparator { get; }

    /// <summary>The sign is no separator in "Vases >30 cm".</summary>
    [GeneratedRegex(@"\p{Zs}>\p{Zs}|(?<=[\p{L}\p{M}])>(?=\p{L})", RegexOptions.None, 5000)]
    private static partial Regex PathSeparator { get; }

    /// <summary>The root categories of Magento and Odoo.</summary>
    [GeneratedRegex(@"^\s*(Default Category|All)(?<separator> ?/ ?)", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex SlashRoot { get; }
}
