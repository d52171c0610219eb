using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.Shop;
using Admin.Data.Shop;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

/// <summary>Adds, previews, changes or deletes a text page.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class EditModel(
    AdminDbContext db,
    ShopStore shop,
    PageStore store,
    PictureUploads uploads,
    AuditLog audit,
    TimeProvider time
) : PageModel
{
    private const string List = "/TextPages/Index";
    private const int MaxListedPlaceholders = 10;

    private ShopIdentity _shop = ShopIdentity.Default;
    private (string? Text, HtmlString? Html) _preview;

    internal PageForm Form { get; private set; } = new();

    /// <summary>The placeholders about which the page asks before it saves.</summary>
    internal IReadOnlyList<string> Unfilled { get; private set; } = [];

    internal bool IsPrivacyDraft { get; private set; }

    /// <summary>What another user has saved since this form was opened.</summary>
    internal TextPage? Other { get; private set; }

    /// <summary>The earlier version that fills the form.</summary>
    internal EarlierPage? Earlier { get; private set; }

    /// <summary>The earlier versions of the page, the newest first.</summary>
    internal IReadOnlyList<EarlierSummary> Versions { get; private set; } = [];

    /// <summary>Null for a text that is empty, too long or too slow.</summary>
    internal HtmlString? Preview
    {
        get
        {
            if (Form.Text is not { Length: > 0 and <= TextPage.MaxTextLength } text)
                return null;

            if (_preview.Text != text)
                _preview = (text, PageMarkdown.TryRender(text, _shop.Country, time));
            return _preview.Html;
        }
    }

    /// <param name="earlier">The version whose content fills the form; null for the current one.</param>
    public async Task<IActionResult> OnGetAsync(int? id, bool privacy, long? earlier, CancellationToken cancellationToken)
    {
        _shop = (await StoredShop.ReadAsync(db, cancellationToken)).Identity;
        if (id is null)
        {
            IsPrivacyDraft = privacy;
            Form = privacy
                ? new PageForm
                {
                    Title = T("Privacy"),
                    Text = PrivacyText.Create(_shop.CountsVisits),
                    FooterOnly = true,
                }
                : new PageForm();
            return Page();
        }

        if (await FindAsync(id, cancellationToken) is not { } page)
            return this.Missing(List, T("This page no longer exists."));

        Versions = await db.ListEarlierAsync(page.Id, cancellationToken);
        Earlier = earlier is { } version ? await db.FindEarlierAsync(page.Id, version, cancellationToken) : null;
        if (earlier is not null && Earlier is null)
            TempData.Add(Flash.Warn(T("This version of the page is no longer kept.")));

        Form = PageForm.From(page, Earlier?.ToContent() ?? page.Content!);
        FormMerge.Show(ViewData, PageForm.ListSaved(page.Content!));
        return Page();
    }

    public async Task<IActionResult> OnPostAsync(
        [FromForm(Name = "")] PageForm form,
        [FromForm] string? then,
        CancellationToken cancellationToken
    )
    {
        Form = form;
        var isDeletion = then == "delete" && form.Id is not null;
        // Converting a picture is slow, so it precedes the lock.
        var picture = isDeletion ? null : await TakePictureAsync(cancellationToken);
        _shop = then is "preview" or "photo" ? await shop.ReadAsync(cancellationToken) : (await shop.LockAsync(cancellationToken)).Identity;
        var saved = await FindAsync(form.Id, cancellationToken) is { } found && PageForm.HasShown(Request.Form, found) ? found : null;
        var merge = FormMerge.From(this, saved is null ? [] : PageForm.ListSaved(saved.Content!));
        if (saved is not null)
            form.Merge(merge, saved);
        if (isDeletion)
            return await DeleteAsync(saved, merge, cancellationToken);

        if (picture is not null)
        {
            form.Insert(picture);
            // The field would otherwise show the submitted text.
            ModelState.Remove("text");
        }

        if (form.Id is not null && saved is null)
            return Refuse(PageOutcome.Conflict, saved);
        if (then == "photo" || form.Picture is not null)
            return Page();

        var content = form.Check(ModelState, _shop.Language ?? Language.Current.Code);
        if (ModelState.IsValid && Preview is null)
            ModelState.AddModelError("text", T("This text takes too long to show. Remove long rows of brackets or other signs."));
        if (!ModelState.IsValid || then == "preview")
            return Page();

        if (merge.ReportConflicts())
        {
            Other = saved?.Content;
            return Page();
        }

        Unfilled = then == "anyway" || merge.IsUnchanged("text") ? [] : [.. Placeholders.Find(content.Text).Take(MaxListedPlaceholders)];
        if (Unfilled.Count > 0)
            return Page();

        var outcome = await SaveAsync(content, cancellationToken);
        if (outcome != PageOutcome.Saved)
            return Refuse(outcome, saved);

        if (form.Id is null)
            this.MarkAsAdded(content.Title, Url.Page(List)!);

        TempData.Add(Flash.Done(T("The page was saved. Visitors see it in a moment."), undoUrl: await FindUndoAsync(cancellationToken)));
        return then == "stay" && form.Id is { } id ? RedirectToPage(new { id }) : RedirectToPage(List);
    }

    private async Task<ShopPicture?> TakePictureAsync(CancellationToken cancellationToken)
    {
        var picture = Form.Picture is { } name
            ? await db.FindShopPictureAsync(name, cancellationToken)
            : await uploads.TakeShopPictureAsync(this, "file");
        if (picture is not null)
            await uploads.KeepAsync(PictureAddress.Find(picture), User.Name(), cancellationToken);
        else if (Form.Picture is not null)
            ModelState.AddModelError("file", T("This picture no longer exists. Upload it again."));
        return picture;
    }

    private async Task<IActionResult> DeleteAsync(StoredPage? saved, FormMerge merge, CancellationToken cancellationToken)
    {
        if (saved is null)
            return this.Missing(List, T("This page no longer exists."));

        if (merge.IsOutdated)
        {
            ModelState.AddModelError("", T("This page was changed after you opened it, so it wasn’t deleted."));
            Other = merge.ReportConflicts() ? saved.Content : null;
            return Page();
        }

        var outcome = await SaveAsync(content: null, cancellationToken);
        if (outcome != PageOutcome.Saved)
            return Refuse(outcome, saved);

        TempData.Add(Flash.Done(T("The page was deleted.")));
        return RedirectToPage(List);
    }

    private PageResult Refuse(PageOutcome outcome, StoredPage? current)
    {
        if (outcome == PageOutcome.SlugInUse)
        {
            ModelState.AddModelError("slug", T("Another page has this address. Choose a different one."));
        }
        else if (outcome == PageOutcome.Full)
        {
            ModelState.AddModelError("", T("A shop can have up to {0} pages.", TextPage.MaxCount));
        }
        else if (current is not null)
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

    private Task<PageOutcome> SaveAsync(TextPage? content, CancellationToken cancellationToken) =>
        store.SaveAsync(Form.Id, Form.Version, content, previous => audit.AddPageChange(HttpContext, previous, content), cancellationToken);

    /// <summary>Returns null if the save has overwritten nothing.</summary>
    private async Task<string?> FindUndoAsync(CancellationToken cancellationToken) =>
        await FindAsync(Form.Id, cancellationToken) is { } saved
        && await db.FindEarlierAsync(saved.Id, Form.Version, cancellationToken) is not null
            ? Url.Page(
                "/TextPages/Revert",
                new
                {
                    id = saved.Id,
                    earlier = Form.Version,
                    version = saved.Version,
                }
            )
            : null;
}
