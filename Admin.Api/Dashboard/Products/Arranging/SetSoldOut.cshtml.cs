using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Dashboard.Products.Deals;
using Admin.Api.Dashboard.Products.Revisions;
using Admin.Application.Products;
using Admin.Application.Products.Bulk;
using Admin.Data.Shop;
using Admin.Importing.Spreadsheets;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Products.Arranging;

/// <summary>Marks the selected products, or all that match the filter, as available, reserved or sold out.</summary>
[Authorize(Policy = Permissions.ChangeProducts)]
internal sealed class SetSoldOutModel(AdminDbContext db, BulkOperations bulk, ShopStore shop) : PageModel
{
    public RedirectToPageResult OnGet() => RedirectToPage("/Products/Index");

    /// <param name="single">The product whose own switch was pressed.</param>
    /// <param name="states">The <see cref="ShownStates"/>. A product that has a third state by now keeps it.</param>
    public async Task<IActionResult> OnPostAsync(
        [FromForm] Selection selection,
        [FromQuery] bool soldOut,
        [FromQuery] bool reserved,
        [FromForm(Name = "product")] int? single,
        [FromForm] string? states,
        CancellationToken cancellationToken
    )
    {
        var state = new ProductDisplay { SoldOut = soldOut, Reserved = reserved }.GetAvailability();
        var identity = await shop.ReadAsync(cancellationToken);
        var ids = single is { } id ? [id] : await selection.FindAsync(db, HttpContext, cancellationToken);
        var sold = db.Products.Where(product => ids.Contains(product.Id) && product.SoldOut);
        var losesSales = identity.SinglePieces && state != Availability.SoldOut;
        var soldBefore = losesSales ? await sold.CountAsync(cancellationToken) : 0;
        var (result, left) = await bulk.SetAvailabilityAsync(this.Actor, ids, state, ShownStates.Read(states), cancellationToken);
        List<string> conflicts =
        [
            .. left.Select(product => $"{product.Content.Title} ({product.Content.Display.GetAvailability().GetLabel(identity)})"),
        ];

        var message =
            result.Changed == 1 && ids is [var only]
                ? Describe(await ReadTitleAsync(only, cancellationToken), state, identity)
                : Describe(result.Changed, state, identity);
        if (soldBefore > 0)
            message += DealTexts.DescribeLostSales(soldBefore - await sold.CountAsync(cancellationToken), identity);

        var done = UndoChangeModel.CreateFlash(this, message, result.At, list: selection.Filter ?? "?");
        if (result.Changed > 0)
            TempData.Add(ids is [var noted] ? await this.OfferNoteAsync(db, done, noted, selection.Filter) : done);
        else if (!await CurrentProducts.AnyAsync(db, ids, cancellationToken))
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to change first.")));
        else if (conflicts.Count == 0)
            TempData.Add(Flash.Warn(T("Nothing was changed.")));

        if (conflicts.Count > 0)
        {
            TempData.Add(Flash.Warn(T("Not saved, because the availability was changed meanwhile: {0}"), ProductNotes.List(conflicts)));
        }
        return LocalRedirect(Url.List("/Products/Index", selection.Filter) + (single is null || conflicts.Count > 0 ? "" : $"#p{single}"));
    }

    private async Task<string> ReadTitleAsync(int id, CancellationToken cancellationToken) =>
        Excerpt.From(await db.Products.Where(product => product.Id == id).Select(product => product.Title).SingleAsync(cancellationToken));

    /// <summary>With the title, a tap on the wrong row is noticed.</summary>
    private static string Describe(string title, Availability state, ShopIdentity identity) =>
        state switch
        {
            Availability.Available => T("“{0}” is now available.", title),
            Availability.Reserved => T("“{0}” is now reserved.", title),
            _ when identity.SinglePieces => T("“{0}” is now sold.", title),
            _ => T("“{0}” is now sold out.", title),
        };

    private static string Describe(int count, Availability state, ShopIdentity identity) =>
        state switch
        {
            Availability.Available => Counted(count, "{0} product is now available.", "{0} products are now available."),
            Availability.Reserved => Counted(count, "{0} product is now reserved.", "{0} products are now reserved."),
            _ when identity.SinglePieces => Counted(count, "{0} product is now sold.", "{0} products are now sold."),
            _ => Counted(count, "{0} product is now sold out.", "{0} products are now sold out."),
        };
}
