namespace ProductPlatform.Catalogue;

/// <summary>A page of the shop with the owner's text, such as the legal notice. Lengths are in UTF-16 code units.</summary>
/// <param name="Slug">The last part of the address <c>/pages/{slug}</c>.</param>
/// <param name="Text">Markdown.</param>
public sealed record TextPage(string Slug, string Title, string Text)
{
    public const int MaxCount = 20;
    public const int MaxSlugLength = 60;
    public const int MaxFormerSlugs = 10;
    public const int MaxTitleLength = 60;
    public const int MaxTextLength = 100_000;

    /// <summary>Whether the header leaves out the link to the page.</summary>
    public bool IsFooterOnly { get; init; }

    public static string GetPath(string slug) => $"/pages/{slug}";

    public static bool IsSlug(string text) =>
        text.Length is > 0 and <= MaxSlugLength
        && text.All(letter => char.IsAsciiLetterLower(letter) || char.IsAsciiDigit(letter) || letter == '-');
}

public sealed record PageSummary(int Id, string Slug, string Title)
{
    public IReadOnlyList<string> FormerSlugs { get; init; } = [];

    public bool IsFooterOnly { get; init; }
}
