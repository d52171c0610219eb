using Admin.Api.Fields;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Api.Dashboard.TextPages;

internal sealed class PageForm
{
    /// <summary>Null for a new page.</summary>
    public int? Id { get; set; }
    public long Version { get; set; }
    public string? Title { get; set; }
    public string? Slug { get; set; }
    public string? Text { get; set; }

    /// <summary>Null, in a form without this field, keeps the stored value.</summary>
    public bool? FooterOnly { get; set; }

    /// <summary>The name of an uploaded picture to add to the text.</summary>
    public string? Picture { get; set; }

    /// <summary>The position for that picture. Without scripts, it goes to the end.</summary>
    public int? Cursor { get; set; }

    internal static PageForm From(StoredPage page, TextPage content) =>
        new()
        {
            Id = page.Id,
            Version = page.Version,
            Title = content.Title,
            Slug = content.Slug,
            Text = content.Text,
            FooterOnly = content.IsFooterOnly,
        };

    /// <summary>Adds the errors of the fields. The result is valid only if there are none.</summary>
    internal TextPage Check(ModelStateDictionary state, string language)
    {
        var title = state.CheckText("title", T("Title"), Title, TextPage.MaxTitleLength) ?? "";
        var slug = string.IsNullOrWhiteSpace(Slug) ? Slugs.Create(title, language) : PastedText.Clean(Slug).ToLowerInvariant();
        if (title.Length > 0 && !TextPage.IsSlug(slug))
            state.AddModelError("slug", T("Enter up to {0} letters from a to z, digits and hyphens.", TextPage.MaxSlugLength));

        Text = (Text ?? "").ReplaceLineEndings("\n").Trim();
        if (FindError(Text) is { } error)
            state.AddModelError("text", error);
        return new TextPage(slug, title, Text) { IsFooterOnly = FooterOnly is true };
    }

    /// <summary>Adds a picture as a paragraph after the line of the cursor.</summary>
    internal void Insert(ShopPicture picture)
    {
        var text = (Text ?? "").ReplaceLineEndings("\n") + "\n";
        var end = text.IndexOf('\n', Math.Clamp(Cursor ?? int.MaxValue, 0, text.Length - 1));
        Text = $"{text[..end].TrimEnd()}\n\n{MarkdownPictures.Create(picture)}\n\n{text[end..].TrimStart('\n')}".Trim();
    }

    private static string? FindError(string text) =>
        text switch
        {
            "" => FieldErrors.Missing(T("Text")),
            { Length: > TextPage.MaxTextLength } => FieldErrors.TooLong(T("Text"), text.Length, TextPage.MaxTextLength),
            _ when text.Contains('\0') => FieldErrors.Unprintable(T("Text")),
            _ when !PageMessage.Fits(text) => T("This text is too large for one page. Move a part of it to another page."),
            _ => null,
        };
}
