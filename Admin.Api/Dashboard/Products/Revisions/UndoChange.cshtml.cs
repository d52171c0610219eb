using Admin.Application.Shop;

namespace Admin.Api.Dashboard.Products.Revisions;

/// <summary>The page to which an undo returns instead of the list.</summary>
internal enum UndoReturn
{
    Attributes,
    Featured,
}

/// <summary>Undoes a change, a bulk change or an import of this user or of a program. It deletes the products that the import has added.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
[SkuInUse]
internal sealed class UndoChangeModel(UndoOperations undo) : PageModel
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    /// <param name="at">The time of the change, in ticks.</param>
    /// <param name="who">The author of the change; null for this user.</param>
    /// <param name="list">The query of the list to return to.</param>
    /// <param name="product">The ID of the product whose form replaces the list.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromQuery] long at,
        [FromQuery] string? who,
        [FromQuery] string? list,
        [FromQuery] int? product,
        [FromQuery] UndoReturn? back,
        CancellationToken cancellationToken
    )
    {
        if (Times.FromTicks(at) is not { } time)
            return NotFound();

        var author = who ?? this.Actor.Name;
        var (products, settings) = await undo.UndoAsync(this.Actor, time, author, cancellationToken);
        foreach (var flash in UndoReport.CreateFlashes(this, products, time, author))
            TempData.Add(flash);
        if (UndoReport.CreateFlash(settings) is { } aboutSettings)
            TempData.Add(aboutSettings);

        if (back is not null)
            return RedirectToPage(back == UndoReturn.Featured ? "/Products/Arranging/Featured" : "/Products/Arranging/Attributes");
        if (product is { } id)
            return RedirectToPage("/Products/Editing/Change", new { id, list });
        return list is null
            ? RedirectToPage("/Products/Index", new { sort = "-updated" })
            : LocalRedirect(Url.List("/Products/Index", list));
    }

    /// <summary>Creates the message after a change of many products, with links that show and undo it.</summary>
    /// <param name="list">The query of the list to which the undo returns.</param>
    internal static Flash CreateFlash(PageModel page, string text, DateTime at, bool canUndo = true, string? list = null) =>
        Flash.Done(
            text + " {0}",
            T("Show the changes"),
            page.Url.Page("/Audit/Batch", new { at = at.Ticks, who = page.User.Name() }),
            canUndo ? GetAddress(page.Url, at, list) : null
        );

    /// <summary>Returns the URL that undoes the changes that the user made at this time.</summary>
    internal static string? GetAddress(IUrlHelper url, DateTime at, string? list = null, int? product = null, UndoReturn? back = null) =>
        url.Page(
            "/Products/Revisions/UndoChange",
            new
            {
                at = at.Ticks,
                list,
                product,
                back,
            }
        );
}
