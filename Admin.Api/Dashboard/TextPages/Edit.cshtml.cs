using Admin.Data.Shop;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

/// <summary>Adds, previews, changes or deletes a text page.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class EditModel(AdminDbContext db, PageStore store, AuditLog audit) : PageModel
{
    private const string List = "/TextPages/Index";

    internal PageForm Form { get; private set; } = new();

    internal bool IsPrivacyDraft { get; private set; }

    /// <summary>What another user has saved since this form was opened.</summary>
    internal TextPage? Other { get; private set; }

    internal HtmlString? Preview => Form.Text is { Length: > 0 and <= TextPage.MaxTextLength } text ? PageMarkdown.Render(text) : null;

    public async Task<IActionResult> OnGetAsync(int? id, bool privacy, CancellationToken cancellationToken)
    {
        if (id is null)
        {
            IsPrivacyDraft = privacy;
            var shop = await StoredShop.ReadAsync(db, cancellationToken);
            Form = privacy ? new PageForm { Title = T("Privacy"), Text = PrivacyText.Create(shop.Identity.CountsVisits) } : new PageForm();
            return Page();
        }

        if (await FindAsync(id, cancellationToken) is not { } page)
            return this.Missing(List, T("This page no longer exists."));

        Form = PageForm.From(page);
        return Page();
    }

    public async Task<IActionResult> OnPostAsync(
        [FromForm(Name = "")] PageForm form,
        [FromForm] string? then,
        CancellationToken cancellationToken
    )
    {
        Form = form;
        if (then == "delete" && form.Id is not null)
            return await DeleteAsync(cancellationToken);

        var content = form.Check(ModelState);
        if (!ModelState.IsValid || then == "preview")
            return Page();

        var phrase = form.Id is null ? AuditPhrase.PageAdded : AuditPhrase.PageChanged;
        var outcome = await store.SaveAsync(form.Id, form.Version, content, _ => AddAuditEntry(phrase, content), cancellationToken);
        if (outcome != PageOutcome.Saved)
            return await RefuseAsync(outcome, cancellationToken);

        TempData.Add(Flash.Done(T("The page was saved. Visitors see it in a moment.")));
        return then == "stay" && form.Id is { } id ? RedirectToPage(new { id }) : RedirectToPage(List);
    }

    private async Task<IActionResult> DeleteAsync(CancellationToken cancellationToken)
    {
        if (await FindAsync(Form.Id, cancellationToken) is null)
            return this.Missing(List, T("This page no longer exists."));

        var outcome = await store.SaveAsync(
            Form.Id,
            Form.Version,
            content: null,
            previous => AddAuditEntry(AuditPhrase.PageDeleted, previous),
            cancellationToken
        );
        if (outcome != PageOutcome.Saved)
            return await RefuseAsync(outcome, cancellationToken);

        TempData.Add(Flash.Done(T("The page was deleted.")));
        return RedirectToPage(List);
    }

    private async Task<PageResult> RefuseAsync(PageOutcome outcome, CancellationToken cancellationToken)
    {
        if (outcome == PageOutcome.SlugInUse)
        {
            ModelState.AddModelError("slug", T("Another page has this address. Choose a different one."));
        }
        else if (outcome == PageOutcome.Full)
        {
            ModelState.AddModelError("", T("A shop can have up to {0} pages.", TextPage.MaxCount));
        }
        else if (await FindAsync(Form.Id, cancellationToken) is { } current)
        {
            Form.Version = current.Version;
            Other = current.Content;
            ModelState.AddModelError(
                "",
                T("This page was changed after you opened it. The saved text is below. Save again to replace it.")
            );
        }
        else
        {
            Form.Id = null;
            ModelState.AddModelError("", T("This page was deleted after you opened it. Save again to add it as a new page."));
        }

        return Page();
    }

    private Task<StoredPage?> FindAsync(int? id, CancellationToken cancellationToken) =>
        db.Pages.AsNoTracking().SingleOrDefaultAsync(page => page.Id == id && page.Slug != null, cancellationToken);

    private void AddAuditEntry(AuditPhrase phrase, TextPage? page) =>
        audit.Add(HttpContext, AuditKind.SettingsChanged, AuditPhrase.Shop, phrase.With(page?.Title ?? ""));
}
