using Admin.Application.Shop;
using Admin.Data.Seeding;
using Admin.Data.Shop;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Admin.Api.Dashboard.Shop;

/// <summary>Asks only for the default link of the shop, as one of the first steps.</summary>
[Authorize(Policy = Permissions.ChangeShop)]
internal sealed class ContactModel(ShopStore store, SettingOperations settings) : PageModel
{
    private const string MailScheme = "mailto:";

    /// <summary>The subject that the shop also gives to an address without one.</summary>
    private const string Subject = "?subject={title}";

    [BindProperty]
    public string? Address { get; set; }

    public async Task OnGetAsync(CancellationToken cancellationToken)
    {
        var saved = GetSaved(await store.ReadAsync(cancellationToken));
        Address = saved.Text;
        FormMerge.Show(ViewData, [saved]);
    }

    public async Task<IActionResult> OnPostAsync(CancellationToken cancellationToken)
    {
        await settings.ChangeAsync(this.Actor, stored => Task.FromResult(Merge(stored.Identity)), cancellationToken);
        if (!ModelState.IsValid)
            return Page();

        TempData.Add(Flash.Done(T("The shop was changed. Visitors see it in a moment.")));
        return RedirectToPage("/Index");
    }

    /// <summary>Returns the settings with the typed link; null if it is unchanged, or has an error or a conflict.</summary>
    private ShopIdentity? Merge(ShopIdentity shop)
    {
        var saved = GetSaved(shop);
        var merge = FormMerge.From(this, [saved]);
        var isMissing = string.IsNullOrWhiteSpace(Address) && saved.Text == "";
        if (merge.IsUnchanged(saved.Name) && !isMissing)
            return null;

        var link = ModelState.CheckText(
            "address",
            saved.Label,
            TypedLinks.Complete(Address ?? "", shop.Country),
            ShopRules.DefaultLink.MaxLength,
            countsCodePoints: true
        );
        if (ModelState.IsValid && !ShopRules.DefaultLink.Allows(link))
        {
            var error = FieldErrors.FindMissingCountryCode(label: link!, link!);
            ModelState.AddModelError(
                "address",
                error ?? T("Enter an address such as you@example.com, +44 20 7946 0000 or example.com/shop.")
            );
        }

        return !ModelState.IsValid || merge.ReportConflicts() ? null : ShopRules.DefaultLink.Write(shop, link);
    }

    private static SavedField GetSaved(ShopIdentity shop) =>
        SavedField.Line(
            "address",
            T("Email address, phone number or web address"),
            Shorten(SampleShop.WithoutSamples(shop).DefaultLink ?? "")
        );

    /// <summary>Shows an email address as the owner has typed it.</summary>
    private static string Shorten(string link) =>
        link.StartsWith(MailScheme, StringComparison.Ordinal)
        && (link.EndsWith(Subject, StringComparison.Ordinal) ? link[..^Subject.Length] : link) is var plain
        && !plain.Contains('?')
            ? plain[MailScheme.Length..]
            : link;
}
