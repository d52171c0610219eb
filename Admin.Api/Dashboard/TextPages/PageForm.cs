using Admin.Importing.Fields;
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

    internal static SavedField[] ListSaved(TextPage page) =>
        [
            SavedField.Line("title", T("Title"), page.Title),
            SavedField.Line("footerOnly", T("Link to this page"), page.IsFooterOnly ? SavedField.Ticked : SavedField.Unticked) with
            {
                Describe = _ => page.IsFooterOnly ? T("Only in the footer") : T("In the header and the footer"),
            },
            SavedField.Line("slug", T("Address in the shop"), page.Slug),
            SavedField.Paragraphs("text", T("Text"), page.Text) with
            {
                Describe = _ => T("see below"),
            },
        ];

    /// <summary>Whether the form has shown this page. A new page can take the ID of a deleted one, but not its former addresses.</summary>
    internal static bool HasShown(IFormCollection form, StoredPage page) =>
        form["slug" + FormMerge.Suffix] is not [{ } slug, ..] || slug == page.Slug || page.FormerSlugs.Contains(slug);

    internal void Merge(FormMerge merge, StoredPage page)
    {
        Title = merge.GetText("title", Title);
        Slug = merge.GetText("slug", Slug);
        Text = merge.GetText("text", Text);
        FooterOnly = merge.GetFlag("footerOnly", FooterOnly ?? page.IsFooterOnly);
        if (merge.HasShownValues)
            Version = page.Version;
    }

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
            { Length: > TextPage.MaxTextLength } => FieldErrors.TooManyCodeUnits(T("Text"), text, TextPage.MaxTextLength),
            _ when text.Contains('\0') => FieldErrors.Unprintable(T("Text")),
            _ when !PageMessage.Fits(text) => T("This text is too large for one page. Move a part of it to another page."),
            _ => null,
        };
}
