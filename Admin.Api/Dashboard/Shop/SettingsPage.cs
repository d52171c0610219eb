using Admin.Api.Dashboard.Products.Editing;
using Admin.Api.Dashboard.Settings;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>The model of each page that edits settings of the shop. The fields of a page decide which ones it changes.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class SettingsPage(AdminDbContext db, ShopStore store, PictureUploads uploads, AuditLog audit) : PageModel
{
    internal ShopIdentity Shop { get; private set; } = null!;

    internal long Version { get; private set; }

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var stored = await StoredShop.ReadAsync(db, cancellationToken);
        Shop = stored.Identity;
        Version = stored.Version;
    }

    /// <param name="version">The version that the user has seen. Without it, the fields apply to the current one.</param>
    /// <param name="next">The page that has asked for these settings.</param>
    public async Task<IActionResult> OnPostAsync([FromForm] long? version, [FromForm] string? next, CancellationToken cancellationToken)
    {
        await OnGetAsync(cancellationToken);
        Version = version ?? Version;
        Shop = new ShopForm(Request.Form, ModelState).ApplyTo(Shop);
        foreach (var fields in PictureFields.All)
            Shop = fields.Rule.Write(Shop, await ReadPictureAsync(fields, fields.Rule.Read(Shop), cancellationToken));
        if (!ModelState.IsValid)
            return Page();

        if (!await store.TrySaveAsync(Shop, Version, AddAuditEntries, cancellationToken))
        {
            Version = (await StoredShop.ReadAsync(db, cancellationToken)).Version;
            ModelState.AddModelError("", T("The shop was changed after you opened this page. Save again to replace those changes."));
            return Page();
        }

        TempData.Add(Flash.Done(T("The shop was changed. Visitors see it in a moment.")) with { KeepsDrafts = next is not null });
        return next is null ? RedirectToPage() : LocalRedirect(Addresses.OrRoot(next));
    }

    internal async Task<RegionQuestion> ProposeRegionAsync() =>
        (await RegionQuestion.ReadAsync(db, HttpContext) with { Shop = Shop }).WithProposal(Request);

    private async Task<ShopPicture?> ReadPictureAsync(PictureFields fields, ShopPicture? stored, CancellationToken cancellationToken)
    {
        if (await uploads.TakeShopPictureAsync(this, fields.File) is { } uploaded)
            return uploaded;
        if (ShopForm.IsTrue(Request.Form[fields.Remove].FirstOrDefault()))
            return null;
        if (Request.Form[fields.Rule.Name] is not [{ } name, ..] || name == stored?.Picture)
            return stored;

        var picture = await db.FindShopPictureAsync(name, cancellationToken);
        if (picture is null && name != "")
            ModelState.AddModelError(fields.File, T("This picture no longer exists. Upload it again."));
        return picture;
    }

    private void AddAuditEntries(ShopIdentity previous) => audit.AddSettingChanges(HttpContext, previous, Shop);
}
