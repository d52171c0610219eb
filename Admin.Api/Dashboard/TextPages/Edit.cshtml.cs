using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.Shop;
using Admin.Application.Shop;
using Admin.Data.Shop;
using Microsoft.AspNetCore.Html;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.TextPages;

/// <summary>Adds, previews, changes or deletes a text page.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class EditModel(AdminDbContext db, ShopStore shop, PageOperations pages, PictureUploads uploads, TimeProvider time)
    : PageModel
{
    private const string List = "/TextPages/Index";
    private const int MaxListedPlaceholders = 10;

    private ShopIdentity _shop = ShopIdentity.Default;
    private StoredPage? _saved;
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

    internal string? Country => _shop.Country;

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

        if (await db.FindPageAsync(id, cancellationToken) is not { } page)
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
        PageOutcome? outcome = null;
        if (then is "preview" or "photo")
        {
            Merge(await shop.ReadAsync(cancellationToken), await db.FindPageAsync(form.Id, cancellationToken), then, picture);
        }
        else
        {
            outcome = await pages.EditAsync(
                this.Actor,
                form.Id,
                (identity, found) => Merge(identity, found, then, picture),
                cancellationToken
            );
        }

        if (isDeletion && _saved is null)
            return this.Missing(List, T("This page no longer exists."));
        if (form.Id is not null && _saved is null)
            return Refuse(PageOutcome.Conflict, current: null);
        if (outcome != PageOutcome.Saved)
            return outcome is { } refusal ? Refuse(refusal, _saved) : Page();
        if (isDeletion)
        {
            TempData.Add(Flash.Done(T("The page was deleted.")));
            return RedirectToPage(List);
        }

        if (form.Id is null)
            this.MarkAsAdded(form.Title!.Trim(), Url.Page(List)!);
        TempData.Add(Flash.Done(T("The page was saved. Visitors see it in a moment."), undoUrl: await FindUndoAsync(cancellationToken)));
        return then == "stay" && form.Id is { } id ? RedirectToPage(new { id }) : RedirectToPage(List);
    }

    /// <summary>Merges the form with the stored page. Returns what to save; null if the form is shown again.</summary>
    private PageEdit? Merge(ShopIdentity identity, StoredPage? found, string? then, ShopPicture? picture)
    {
        _shop = identity;
        _saved = found is not null && PageForm.HasShown(Request.Form, found) ? found : null;
        var merge = FormMerge.From(this, _saved is null ? [] : PageForm.ListSaved(_saved.Content!));
        if (_saved is not null)
            Form.Merge(merge, _saved);
        if (picture is not null)
        {
            Form.Insert(picture);
            // The field would otherwise show the submitted text.
            ModelState.Remove("text");
        }

        if (Form.Id is not null && _saved is null)
            return null;
        if (then == "delete" && _saved is not null)
            return CheckDeletion(_saved, merge);

        return then == "photo" || Form.Picture is not null ? null : CheckContent(merge, then);
    }

    private PageEdit? CheckContent(FormMerge merge, string? then)
    {
        var content = Form.Check(ModelState, _shop.Language ?? Language.Current.Code);
        if (ModelState.IsValid && Preview is null)
            ModelState.AddModelError("text", T("This text takes too long to show. Remove long rows of brackets or other signs."));
        if (!ModelState.IsValid || then == "preview")
            return null;
        if (merge.ReportConflicts())
        {
            Other = _saved?.Content;
            return null;
        }

        Unfilled = then == "anyway" || merge.IsUnchanged("text") ? [] : [.. Placeholders.Find(content.Text).Take(MaxListedPlaceholders)];
        return Unfilled.Count > 0 ? null : new PageEdit(Form.Version, content);
    }

    private PageEdit? CheckDeletion(StoredPage saved, FormMerge merge)
    {
        if (!merge.IsOutdated)
            return new PageEdit(Form.Version, Content: null);

        ModelState.AddModelError("", T("This page was changed after you opened it, so it wasn’t deleted."));
        Other = merge.ReportConflicts() ? saved.Content : null;
        return null;
    }

    private async Task<ShopPicture?> TakePictureAsync(CancellationToken cancellationToken)
    {
        var picture = Form.Picture is { } name
            ? await db.FindShopPictureAsync(name, cancellationToken)
            : await uploads.TakeShopPictureAsync(this, "file");
        if (picture is not null)
            await uploads.KeepAsync(this.Actor, picture.GetPath(), cancellationToken);
        else if (Form.Picture is not null)
            ModelState.AddModelError("file", T("This picture no longer exists. Upload it again."));
        return picture;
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

    /// <summary>Returns null if the save has overwritten nothing.</summary>
    private async Task<string?> FindUndoAsync(CancellationToken cancellationToken) =>
        await db.FindPageAsync(Form.Id, cancellationToken) is { } saved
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
