using Admin.Data.Actions;
using Microsoft.AspNetCore.Http.HttpResults;

namespace Admin.Api.Dashboard.Repetitions;

/// <summary>What a draft has added.</summary>
/// <param name="Revision">Identifies the values that the browser has sent, so that it can tell whether its draft has later ones.</param>
internal sealed record Addition(string Name, string Url, string? Revision);

/// <summary>Lets a draft add its objects once. Unlike the key of an action, the key of a draft doesn't depend on the values.</summary>
internal static class Additions
{
    internal const string IdField = "draft-id";
    internal const string RevisionField = "draft-revision";

    /// <summary>The button "Add as new". Its value replaces the used ID.</summary>
    internal const string NewIdField = "new-draft-id";

    private const int MaxRevisionLength = 32;
    private const string AddedKey = "form-added";

    private static readonly object EarlierKey = new();

    /// <summary>Scripts ask this route before they offer a draft.</summary>
    internal static RouteHandlerBuilder MapAdditions(this IEndpointRouteBuilder app) =>
        app.MapGet(Addresses.Root + "/drafts/added", ReadAsync).ExcludeFromDescription();

    /// <summary>Returns the ID of the posted draft, if there is one.</summary>
    internal static string? FindId(HttpRequest request) => ReadField(request, NewIdField) ?? ReadField(request, IdField);

    /// <summary>Returns what an earlier request has added with the posted draft.</summary>
    internal static Addition? FindEarlier(HttpContext context) => context.Items[EarlierKey] as Addition;

    /// <summary>Reports that the handler has added something. The name and the URL become the link after "Already added".</summary>
    internal static void MarkAsAdded(this PageModel page, string name, string url)
    {
        var revision = ReadField(page.Request, RevisionField);
        page.ViewData[AddedKey] = new Addition(name, url, revision?.Length <= MaxRevisionLength ? revision : null);
        page.MarkAsSaved();
    }

    /// <summary>
    /// Runs a handler in the transaction of its action. If the draft has added something before, the model state gets an error, so the
    /// handler shows the typed values again.
    /// </summary>
    internal static async Task<FormResult?> RunOnceAsync(PageModel page, ConfirmedActions actions, Func<Task<FormResult?>> handler)
    {
        if (FindId(page.Request) is not { } id)
            return await handler();

        FormResult? result = null;
        var outcome = await actions.RunInCurrentTransactionAsync(ActionKey.ForDraft(page.User.Id(), id), async () =>
        {
            result = await handler();
            return page.ViewData[AddedKey] as Addition;
        });
        if (outcome.State == ActionState.Ran)
            return result;

        // Without a result, another request is still saving this draft.
        page.HttpContext.Items[EarlierKey] = outcome.Result ?? throw new FormInterruptedException();
        page.ModelState.AddModelError("", T("Nothing was added, because this form was saved before."));
        return await handler();
    }

    private static string? ReadField(HttpRequest request, string name) =>
        HttpMethods.IsPost(request.Method) && request.HasFormContentType && request.Form[name] is [{ Length: > 0 } value, ..]
            ? value
            : null;

    private static async Task<JsonHttpResult<Lookup>> ReadAsync([FromQuery] string? id, HttpContext context, ConfirmedActions actions)
    {
        context.Response.Headers.CacheControl = "no-store";
        var outcome = await actions.ReadAsync<Addition>(ActionKey.ForDraft(context.User.Id(), id ?? ""));
        return TypedResults.Json(new Lookup(outcome.Result), JsonSerializerOptions.Web);
    }

    private sealed record Lookup(Addition? Added);
}
