using Admin.Api.Dashboard.Lists;
using Admin.Api.Dashboard.Products.Bulk;
using Admin.Api.Dashboard.Products.Editing;
using Admin.Data.Shop;
using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Sharing;

/// <summary>Makes a message, a link and a QR code for selected products, or for the arrivals since a day. It stores nothing.</summary>
[Authorize(Policy = Permissions.ViewProducts)]
internal sealed class SendModel(AdminDbContext db, ShopStore store, ShopLookup lookup, IOptions<StorefrontOptions> storefront) : LinkPage
{
    /// <summary>The IDs of the selection; null for the arrivals.</summary>
    [FromQuery]
    public string? Products { get; set; }

    /// <summary>The number of selected visible products that <see cref="Products"/> leaves out.</summary>
    [FromQuery]
    public uint Surplus { get; set; }

    /// <summary>The number of selected hidden products that <see cref="Products"/> leaves out.</summary>
    [FromQuery]
    public uint Hidden { get; set; }

    /// <summary>The query of the product list from which the selection comes.</summary>
    [FromQuery]
    public string? List { get; set; }

    [FromQuery]
    public string? Since { get; set; }

    internal bool IsSelection => Products is not null;
    internal bool HasAddress => storefront.Value.Address is not null;

    /// <summary>Null without a valid day.</summary>
    internal Offer? Offer { get; private set; }

    internal ReadyMessage? Message { get; private set; }

    internal long AllSurplus => Surplus + (Offer?.Surplus ?? 0);
    internal long FurtherHidden => Hidden + (Offer?.FurtherHidden ?? 0);

    internal Crumb Parent =>
        IsSelection ? new(T("Products"), Url.List("/Products/Index", List)) : new(T("Share"), Url.Page("/Sharing/Index"));

    public async Task<IActionResult> OnGetAsync(string? format, CancellationToken cancellationToken)
    {
        if (!HasAddress)
            return Page();

        Shop = await store.ReadAsync(cancellationToken);
        Offer = await FindOfferAsync(cancellationToken);
        if (Offer?.Path is not { } path)
            return Page();

        var address = storefront.Value.Find(path)!;
        Link = string.IsNullOrWhiteSpace(Campaign) ? CheckLength(address) : AddCampaign(address);
        // A piece that is sold is no news.
        var named = Offer.Shown.Where(product => IsSelection || !product.SoldOut).Select(product => product.Content);
        if (Link is not null)
            Message = ReadyMessage.Write(Shop, named, Offer.Total, Link, areNew: !IsSelection);
        return PageOrCode(format);
    }

    /// <summary>Turns the ticks of the product list into an address, so that the user can return to the page.</summary>
    [SafeToRepeat]
    public async Task<IActionResult> OnPostAsync([FromForm] Selection selection, CancellationToken cancellationToken)
    {
        var offer = await Offer.SelectAsync(db, await selection.FindAsync(db, HttpContext, cancellationToken), cancellationToken);
        if (offer.Ids.Length == 0)
        {
            TempData.Add(Flash.Warn(T("No product was selected. Tick the ones to share first.")));
            return LocalRedirect(Url.List("/Products/Index", selection.Filter));
        }

        return RedirectToPage(
            new
            {
                products = offer.Ids,
                surplus = offer.Surplus > 0 ? offer.Surplus : (int?)null,
                hidden = offer.FurtherHidden > 0 ? offer.FurtherHidden : (int?)null,
                // Together with the IDs, a longer query could exceed the limit of an address.
                list = selection.Filter is { Length: < 500 } query ? query : null,
            }
        );
    }

    private async Task<Offer?> FindOfferAsync(CancellationToken cancellationToken)
    {
        if (Products is not null)
        {
            var ids = Products.Split(Offer.Separator).Select(Numbers.ParsePositive).OfType<int>().Distinct();
            return await Offer.SelectAsync(db, [.. ids], cancellationToken);
        }

        if (Period.Parse(Since ?? "") is { } period)
            return await Offer.FindArrivalsAsync(db, lookup, period.Start, ShopCalendar.For(Shop), cancellationToken);

        ModelState.AddModelError("since", T("Choose the first day of the new arrivals."));
        return null;
    }
}
