using Admin.Api.Dashboard.Products.Editing;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Edits the shop's identity.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
[RequestSizeLimit(PictureInput.MaxFormBytes)]
internal sealed class IndexModel(AdminDbContext db, ShopStore store, PictureUploads uploads, AuditLog audit) : PageModel
{
    [BindProperty(Name = "")]
    public ShopForm Form { get; set; } = new();

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        Form = ShopForm.From(shop.Identity, shop.Version);
    }

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        Form.Complete(await store.ReadAsync(cancellationToken));
        await TakeUploadAsync(cancellationToken);
        var identity = Form.Check(ModelState, await FindLogoAsync(cancellationToken));
        if (!ModelState.IsValid)
            return Page();

        if (!await store.TrySaveAsync(identity, Form.Version, previous => AddAuditEntry(previous, identity), cancellationToken))
        {
            Form.Version = (await StoredShop.ReadAsync(db, cancellationToken)).Version;
            ModelState.AddModelError("", T("The shop was changed after you opened this page. Save again to replace those changes."));
            return Page();
        }

        TempData.Add(Flash.Done(T("The shop was changed. Visitors see it in a moment.")));
        return RedirectToPage();
    }

    private async Task TakeUploadAsync(CancellationToken cancellationToken)
    {
        if (Form.RemoveLogo)
            Form.Logo = null;
        if (Form.File is not { Length: > 0 } file)
            return;

        try
        {
            await using var stream = file.OpenReadStream();
            Form.Logo = (await uploads.SaveAsync(stream, fileName: null, User.Name(), cancellationToken)).Name;
        }
        catch (PictureException exception)
        {
            var isSvg = file.FileName.EndsWith(".svg", StringComparison.OrdinalIgnoreCase);
            ModelState.AddModelError("file", isSvg ? T("SVG isn’t supported. Use PNG.") : PictureInput.Describe(exception.Fault));
        }
    }

    private async Task<ShopLogo?> FindLogoAsync(CancellationToken cancellationToken)
    {
        var logo = await db
            .Pictures.Where(picture => picture.Name == Form.Logo)
            .Select(picture => new ShopLogo(picture.Name, picture.Width, picture.Height))
            .SingleOrDefaultAsync(cancellationToken);
        if (logo is null && Form.Logo is not null)
            ModelState.AddModelError("file", T("The logo no longer exists. Upload it again."));
        Form.Logo = logo?.Picture;
        return logo;
    }

    private void AddAuditEntry(ShopIdentity previous, ShopIdentity next)
    {
        List<AuditText> details = [Describe(next)];
        if (Describe(previous) != Describe(next))
            details.Add(AuditPhrase.Was.With(Describe(previous)));
        audit.Add(HttpContext, AuditKind.SettingsChanged, AuditPhrase.Shop, AuditText.FromList(details));

        static string Describe(ShopIdentity shop) => $"{shop.Name} ({shop.Currency})";
    }
}
