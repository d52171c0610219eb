using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.Notices;

/// <summary>A message on the next page, such as "The product <c>Name</c> was changed."</summary>
/// <param name="Kind">The CSS class.</param>
/// <param name="Text">The translated text, with <c>{0}</c> for the name if there is one.</param>
/// <param name="UndoUrl">The URL that undoes the change with a POST request.</param>
internal sealed record Flash(string Kind, string Text, string? Name = null, string? Url = null, string? UndoUrl = null)
{
    internal const string Success = "success";

    /// <summary>The URL of the form that adds another object like the saved one.</summary>
    public string? AddUrl { get; init; }

    /// <summary>The step that users often take next, such as a note for a product that was just reserved.</summary>
    public FlashLink? Next { get; init; }

    /// <summary>Whether unsaved forms stay in the tab, because the message isn't about a saved one.</summary>
    public bool KeepsDrafts { get; init; }

    /// <summary>The text before the name and the text after it. A title earlier in the text can contain the placeholder too.</summary>
    internal string[] Parts =>
        Name is not null && Text.LastIndexOf("{0}", StringComparison.Ordinal) is >= 0 and var at
            ? [Text[..at], Text[(at + 3)..]]
            : [Text, ""];

    internal static Flash Done(string text, string? name = null, string? url = null, string? undoUrl = null) =>
        new(Success, text, name, url, undoUrl);

    internal static Flash Warn(string text, string? name = null) => new("warning", text, name);

    /// <summary>Adds a link to the shop's currency for a user who can change it.</summary>
    internal static Flash WarnAboutCurrency(PageModel page, string text) =>
        page.User.Can(Permissions.ChangeShop)
            ? Warn(text + " {0}", T("Change the currency")) with
            {
                Url = page.Url.Page("/Shop/Region"),
            }
            : Warn(text);

    internal static Flash Fail(string text) => new("error", text);
}

internal sealed record FlashLink(string Text, string? Url);

internal static class Flashes
{
    private const string Key = "messages";

    internal static void Add(this ITempDataDictionary data, Flash flash) => data.Replace([.. data.Peek(), flash]);

    /// <summary>Returns the messages, and keeps them for the next page.</summary>
    internal static IReadOnlyList<Flash> Peek(this ITempDataDictionary data) => Parse(data.Peek(Key));

    internal static void Replace(this ITempDataDictionary data, IReadOnlyList<Flash> messages)
    {
        if (messages.Count == 0)
            data.Remove(Key);
        else
            data[Key] = JsonSerializer.Serialize(messages);
    }

    /// <summary>Returns the messages and removes them, because they are shown once.</summary>
    internal static IReadOnlyList<Flash> Take(this ITempDataDictionary data) => Parse(data[Key]);

    private static List<Flash> Parse(object? stored) => stored is string json ? JsonSerializer.Deserialize<List<Flash>>(json) ?? [] : [];
}

internal static class Redirects
{
    internal static RedirectToPageResult Missing(this PageModel page, string list, string sentence)
    {
        page.TempData.Add(Flash.Warn(sentence));
        return page.RedirectToPage(list);
    }

    /// <summary>Redirects after saving, as the user chose: to a new form, to the same one or to the list.</summary>
    internal static IActionResult AfterSave(this PageModel page, string? then, string form, string list) =>
        then switch
        {
            "add" => page.RedirectToPage("Add"),
            "stay" => page.LocalRedirect(form),
            _ => page.LocalRedirect(list),
        };
}
