namespace Admin.Api.Dashboard.Repetitions;

/// <summary>The answer to the repetitions of a form. It is stored, so it must not contain a secret.</summary>
/// <param name="Location">The next page.</param>
internal sealed record FormResult(string Location, IReadOnlyList<Flash> Messages)
{
    private const string NoteKey = "repeated";

    /// <summary>Whether the browser sends the form on to <see cref="Location"/>.</summary>
    public bool KeepsMethod { get; init; }

    /// <summary>The response to a script, instead of a redirect.</summary>
    public string? Json { get; init; }

    /// <summary>A value for the next page, which reads it with <see cref="TakeNote"/>.</summary>
    public string? Note { get; init; }

    internal static string? TakeNote(PageModel page) => page.TempData[NoteKey] as string;

    /// <summary>Returns null if the handler has saved nothing and shown a page, such as a preview or a form with errors.</summary>
    /// <param name="messages">The messages that the handler has added.</param>
    internal static FormResult? From(PageModel page, IActionResult? result, IReadOnlyList<Flash> messages)
    {
        if (page.HttpContext.Features.Get<FormResult>() is { } chosen)
            return chosen;

        var request = page.Request;
        return result switch
        {
            LocalRedirectResult local => new(local.Url, messages) { KeepsMethod = local.PreserveMethod },
            RedirectResult any => new(any.Url, messages) { KeepsMethod = any.PreserveMethod },
            RedirectToPageResult next => new(GetAddress(page.Url, next), messages) { KeepsMethod = next.PreserveMethod },
            _ when !page.HasSaved() => null,
            JsonResult json => new("", messages) { Json = JsonSerializer.Serialize(json.Value, JsonSerializerOptions.Web) },
            // The form was saved only in part, and the browser's drafts have the rest.
            _ => new(request.With(), [.. messages.Select(message => message with { KeepsDrafts = true })]),
        };
    }

    /// <summary>Sets the answer to repetitions, for a handler that saves and then shows a page with a secret instead of redirecting.</summary>
    internal void UseFor(PageModel page) => page.HttpContext.Features.Set(this);

    internal IActionResult Repeat(PageModel page)
    {
        // If the first response has arrived, its messages can still wait in the cookie.
        List<Flash> messages =
        [
            .. page.TempData.Peek(),
            .. Messages,
            new("notice", T("This form was sent again. Nothing was done twice.")),
        ];
        page.TempData.Replace([.. messages.Distinct()]);
        if (Note is not null)
            page.TempData[NoteKey] = Note;

        return Json is null
            ? new LocalRedirectResult(Location, permanent: false, KeepsMethod)
            : new ContentResult { Content = Json, ContentType = "application/json; charset=utf-8" };
    }

    private static string GetAddress(IUrlHelper url, RedirectToPageResult next) =>
        url.Page(next.PageName, next.PageHandler, next.RouteValues, next.Protocol, next.Host, next.Fragment)!;
}
