using System.Text.Encodings.Web;
using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Mvc.Rendering;

namespace Admin.Api.Dashboard.Forms;

/// <summary>
/// Renders the errors above a form: errors without a field, and errors of fields that the page doesn't contain. This happens after the
/// page is rendered, when all fields have shown their errors.
/// </summary>
internal sealed class FormErrors(ViewContext view) : IHtmlContent
{
    private static readonly object Key = new();

    internal static IReadOnlyList<string> Take(ViewContext view, string field)
    {
        Shown(view).Add(field);
        return view.ViewData.ModelState[field] is { } entry ? [.. entry.Errors.Select(error => error.ErrorMessage)] : [];
    }

    public void WriteTo(TextWriter writer, HtmlEncoder encoder)
    {
        var wrong = view.ViewData.ModelState.Where(entry => entry.Value!.Errors.Count > 0).ToList();
        if (wrong.Count == 0)
            return;

        var shown = Shown(view);
        var sentences = wrong
            .Where(entry => !shown.Contains(entry.Key))
            .SelectMany(entry => entry.Value!.Errors, (_, error) => error.ErrorMessage)
            .DefaultIfEmpty(wrong.Count == 1 ? T("Please correct the error below.") : T("Please correct the errors below."));
        var box = new TagBuilder("div") { Attributes = { ["class"] = "flash error", ["role"] = "alert" } };
        foreach (var sentence in sentences)
            box.InnerHtml.AppendHtml("<p>").Append(sentence).AppendHtml("</p>\n");
        box.WriteTo(writer, encoder);
    }

    private static HashSet<string> Shown(ViewContext view)
    {
        var items = view.HttpContext.Items;
        if (items[Key] is not HashSet<string> shown)
            items[Key] = shown = new HashSet<string>(StringComparer.OrdinalIgnoreCase);
        return shown;
    }
}
