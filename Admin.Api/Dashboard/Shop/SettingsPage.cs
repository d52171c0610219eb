using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.Settings;
using Admin.Application.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>The model of each page that edits settings of the shop. The fields of a page decide which ones it changes.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class SettingsPage(AdminDbContext db, SettingOperations settings, PictureUploads uploads) : PageModel
{
    internal ShopIdentity Shop { get; private set; } = null!;

    internal long Version { get; private set; }

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var stored = await StoredShop.ReadAsync(db, cancellationToken);
        Shop = stored.Identity;
        Version = stored.Version;
        FormMerge.Show(ViewData, SavedSettings.List(Shop));
    }

    /// <param name="version">The version that a form without its shown values has seen. Without it, the fields apply to the current one.</param>
    /// <param name="next">The page that has asked for these settings.</param>
    public async Task<IActionResult> OnPostAsync([FromForm] long? version, [FromForm] string? next, CancellationToken cancellationToken)
    {
        var sent = await StoreUploadsAsync();
        var hadSales = (await StoredShop.ReadAsync(db, cancellationToken)).Identity.SinglePieces;
        if (!await settings.ChangeAsync(this.Actor, stored => MergeAsync(sent, version, stored, cancellationToken), cancellationToken))
            return Page();

        TempData.Add(Flash.Done(T("The shop was changed. Visitors see it in a moment.")) with { KeepsDrafts = next is not null });
        if (hadSales && !Shop.SinglePieces && await db.Products.AnyAsync(product => product.SoldOut, cancellationToken))
        {
            TempData.Add(
                Flash.Warn(T("The dashboard and its exports show sales only for single pieces. Their dates and prices stay saved."))
            );
        }

        return next is null ? RedirectToPage() : LocalRedirect(Addresses.OrRoot(next));
    }

    internal async Task<RegionQuestion> ProposeRegionAsync()
    {
        var question = await RegionQuestion.ReadAsync(db, HttpContext) with { Shop = Shop };
        return HttpMethods.IsPost(Request.Method) ? question : question.WithProposal(Request);
    }

    /// <summary>Returns the form with the names of the chosen pictures. Converting a picture is slow, so it precedes the lock.</summary>
    private async Task<FormCollection> StoreUploadsAsync()
    {
        var values = Request.Form.ToDictionary(StringComparer.OrdinalIgnoreCase);
        foreach (var fields in PictureFields.All)
        {
            if (await uploads.TakeShopPictureAsync(this, fields.File) is { } uploaded)
                values[fields.Rule.Name] = uploaded.Picture;
            else if (ShopForm.IsTrue(Request.Form[fields.Remove].FirstOrDefault()))
                values[fields.Rule.Name] = "";
        }

        return new FormCollection(values);
    }

    private async Task<ShopPicture?> ReadPictureAsync(FormCollection changes, PictureFields fields, CancellationToken cancellationToken)
    {
        var stored = fields.Rule.Read(Shop);
        if (changes[fields.Rule.Name] is not [{ } name, ..] || name == stored?.Picture)
            return stored;

        var picture = await db.FindShopPictureAsync(name, cancellationToken);
        if (picture is null && name != "")
            ModelState.AddModelError(fields.File, T("This picture no longer exists. Upload it again."));
        return picture;
    }

    /// <summary>Returns the stored settings with the changes of the form; null if the page shows an error or a conflict instead.</summary>
    private async Task<ShopIdentity?> MergeAsync(FormCollection sent, long? version, StoredShop stored, CancellationToken cancellationToken)
    {
        var merge = new FormMerge(sent, SavedSettings.List(stored.Identity), ViewData);
        var changes = merge.GetChanges();
        Version = merge.HasShownValues ? stored.Version : version ?? stored.Version;
        Shop = new ShopForm(changes, ModelState).ApplyTo(stored.Identity);
        foreach (var fields in PictureFields.All)
            Shop = fields.Rule.Write(Shop, await ReadPictureAsync(changes, fields, cancellationToken));
        if (!ModelState.IsValid || merge.ReportConflicts())
            return null;
        if (Version == stored.Version)
            return Shop;

        Version = stored.Version;
        ModelState.AddModelError("", T("The shop was changed after you opened this page. Save again to replace those changes."));
        return null;
    }
}
