using System.Security.Cryptography;
using System.Text.Encodings.Web;
using Admin.Data.Actions;
using Microsoft.AspNetCore.Antiforgery;
using Microsoft.AspNetCore.Html;
using Microsoft.AspNetCore.Mvc.ModelBinding;
using Microsoft.AspNetCore.Mvc.Rendering;
using Microsoft.AspNetCore.Mvc.Routing;
using Microsoft.AspNetCore.Mvc.ViewFeatures;

namespace Admin.Api.Dashboard.Repetitions;

/// <summary>The hidden field that tells a repeated form from a new one with the same values.</summary>
internal static class ActionId
{
    internal const string Field = "action-id";

    /// <summary>These buttons save the same change, and only choose the next page.</summary>
    private static readonly string[] SaveButtons = ["add", "list", "stay"];

    /// <summary>
    /// Returns the key of a posted form. Other values make another action, because a user can go back and change a form. The random ID isn't
    /// stored, so the hash doesn't help to guess a password in the form.
    /// </summary>
    internal static ActionKey GetKey(HttpContext context)
    {
        var form = context.Request.HasFormContentType ? context.Request.Form : FormCollection.Empty;
        var token = context.RequestServices.GetRequiredService<IOptions<AntiforgeryOptions>>().Value.FormFieldName;
        string[] ignored = [token, Additions.IdField, Additions.RevisionField];
        var fields = form.Where(field =>
                !ignored.Contains(field.Key) && !(field.Key == "then" && SaveButtons.Contains(field.Value.ToString()))
            )
            .OrderBy(field => field.Key, StringComparer.Ordinal)
            .SelectMany(field => field.Value.SelectMany(value => new[] { field.Key, value }));
        var files = form.Files.Select(file => $"{file.Name} {file.Length} {file.FileName}");

        // A program that sends no ID asks for a new action each time.
        var unique = string.IsNullOrEmpty(form[Field]) ? Create() : "";
        var key = ActionKey.Create(
            [$"user {context.User.Id()}", unique, context.Request.Path + context.Request.QueryString, .. fields, .. files],
            []
        );
        return key with { FormId = ActionKey.IdentifyForm(context.User.Id(), form[Field] + unique) };
    }

    internal static string Create() => RandomNumberGenerator.GetHexString(32, lowercase: true);

    /// <summary>Adds a new ID to each form that gets an antiforgery token.</summary>
    internal sealed class Generator(
        IAntiforgery antiforgery,
        IOptions<MvcViewOptions> options,
        IModelMetadataProvider metadata,
        IUrlHelperFactory urls,
        HtmlEncoder encoder,
        ValidationHtmlAttributeProvider attributes
    ) : DefaultHtmlGenerator(antiforgery, options, metadata, urls, encoder, attributes)
    {
        public override IHtmlContent GenerateAntiforgery(ViewContext viewContext)
        {
            var token = base.GenerateAntiforgery(viewContext);
            return token == HtmlString.Empty
                ? token
                : new HtmlContentBuilder().AppendHtml(token).AppendHtml($"""<input type="hidden" name="{Field}" value="{Create()}" />""");
        }
    }
}
