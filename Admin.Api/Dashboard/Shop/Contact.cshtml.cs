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

    /// <summary>The subject tells the owner which product a mail is about.</summary>
    private const string Subject = "?subject={title}";

    [BindProperty]
    public string? Address { get; set; }

    public async Task OnGetAsync(CancellationToken cancellationToken) =>
        Address = Shorten(SampleShop.WithoutSamples(await store.ReadAsync(cancellationToken)).DefaultLink ?? "");

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        var shop = await StoredShop.ReadAsync(db, cancellationToken);
        var label = T("Email address, phone number or web address");
        var link = ModelState.CheckText("address", label, Complete(Address ?? "", shop.Identity.Country), ShopIdentity.MaxAddressLength);
        if (ModelState.IsValid && !ShopIdentity.IsDefaultLink(link!))
        {
            var error = FieldErrors.FindMissingCountryCode(label: link!, link!);
            ModelState.AddModelError(
                "address",
                error ?? T("Enter an address such as you@example.com, +44 20 7946 0000 or example.com/shop.")
            );
        }

        if (!ModelState.IsValid)
            return Page();

        if (
            !await store.TrySaveAsync(shop.Identity with { DefaultLink = link }, shop.Version, _ => AddAuditEntry(link!), cancellationToken)
        )
        {
            ModelState.AddModelError("", T("The shop was changed after you opened this page. Save again to replace those changes."));
            return Page();
        }

        TempData.Add(Flash.Done(T("The shop was changed. Visitors see it in a moment.")));
        return RedirectToPage("/Index");
    }

    private static string Complete(string typed, string? country)
    {
        var link = TypedLinks.Complete(typed, country);
        return link.StartsWith(MailScheme, StringComparison.Ordinal) && link.Contains('@') && !link.Contains('?') ? link + Subject : link;
    }

    /// <summary>Shows an email address as the owner has typed it.</summary>
    private static string Shorten(string link) =>
        link.StartsWith(MailScheme, StringComparison.Ordinal) && link.EndsWith(Subject, StringComparison.Ordinal)
            ? link[MailScheme.Length..^Subject.Length]
            : link;

    private void AddAuditEntry(string link) => audit.Add(HttpContext, AuditKind.SettingsChanged, AuditPhrase.Shop, link);
}
