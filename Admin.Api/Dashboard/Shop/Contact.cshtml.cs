using Admin.Api.Dashboard.Settings;
using Admin.Api.Fields;
using Admin.Data.Seeding;
using Admin.Data.Shop;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Asks only for the default link of the shop, as one of the first steps.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class ContactModel(AdminDbContext db, ShopStore store, AuditLog audit) : PageModel
{
    private const string MailScheme = "mailto:";

    /// <summary>The subject that the shop also gives to an address without one.</summary>
    private const string Subject = "?subject={title}";

    [BindProperty]
    public string? Address { get; set; }

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Address = Shorten(SampleShop.WithoutSamples(await store.ReadAsync(cancellationToken)).DefaultLink ?? "");

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        var label = T("Email address, phone number or web address");
        var link = ModelState.CheckText(
            "address",
            label,
            TypedLinks.Complete(Address ?? "", shop.Identity.Country),
            ShopRules.DefaultLink.MaxLength
        );
        if (ModelState.IsValid && !ShopRules.DefaultLink.Allows(link))
        {
            var error = FieldErrors.FindMissingCountryCode(label: link!, link!);
            ModelState.AddModelError(
                "address",
                error ?? T("Enter an address such as you@example.com, +44 20 7946 0000 or example.com/shop.")
            );
        }

        if (!ModelState.IsValid)
            return Page();

        var changed = ShopRules.DefaultLink.Write(shop.Identity, link);
        if (
            !await store.TrySaveAsync(
                changed,
                shop.Version,
                previous => audit.AddSettingChanges(HttpContext, previous, changed),
                cancellationToken
            )
        )
        {
            ModelState.AddModelError("", T("The shop was changed after you opened this page. Save again to replace those changes."));
            return Page();
        }

        TempData.Add(Flash.Done(T("The shop was changed. Visitors see it in a moment.")));
        return RedirectToPage("/Index");
    }

    /// <summary>Shows an email address as the owner has typed it.</summary>
    private static string Shorten(string link) =>
        link.StartsWith(MailScheme, StringComparison.Ordinal)
        && (link.EndsWith(Subject, StringComparison.Ordinal) ? link[..^Subject.Length] : link) is var plain
        && !plain.Contains('?')
            ? plain[MailScheme.Length..]
            : link;
}
