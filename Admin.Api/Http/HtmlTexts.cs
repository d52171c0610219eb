using Microsoft.AspNetCore.Html;

namespace Admin.Api.Http;

/// <summary>The translations that only pages need.</summary>
internal static class HtmlTexts
{
    /// <summary>Translates a text and inserts HTML. Values of other types than <see cref="IHtmlContent"/> are encoded.</summary>
    internal static IHtmlContent Markup(string english, params object[] values) =>
        new HtmlContentBuilder().AppendFormat(PageCulture.Current, T(english), values);

    /// <summary>Returns the translations for the pages' scripts; null in English.</summary>
    internal static IHtmlContent? ForScripts() => ScriptsJson is { } json ? new HtmlString(json) : null;
}
