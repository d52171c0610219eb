using Admin.Api.Dashboard.Settings;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Shop;

/// <summary>The first question to an owner: language, country, currency and time zone.</summary>
/// <param name="Shop">The stored answer, or a proposal.</param>
/// <param name="IsCurrencyOpen">Whether the owner has neither answered nor entered a price. Only then may a proposal change the currency.</param>
internal sealed record RegionQuestion(ShopIdentity Shop, bool IsCurrencyOpen)
{
    /// <summary>Only the newest products are checked, so that a large catalogue doesn't slow down the pages.</summary>
    private const int CheckedProducts = 200;

    /// <summary>Whether the values are proposed. The first page doesn't know the browser's time zone yet, so a script adds it.</summary>
    internal bool IsProposal { get; private init; }

    internal static bool IsAnswered(ShopIdentity shop) => shop.Country is not null || shop.Language is not null;

    internal static async Task<RegionQuestion> ReadAsync(AdminDbContext db, HttpContext context)
    {
        var shop = (await StoredShop.ReadAsync(db, context.RequestAborted)).Identity;
        var newest = db.Products.OrderByDescending(product => product.Id).Take(CheckedProducts);
        var isOpen =
            !IsAnswered(shop)
            && shop.Currency == ShopIdentity.Default.Currency
            && !await newest.AnyAsync(product => product.Price != null, context.RequestAborted);
        return new RegionQuestion(shop, isOpen);
    }

    internal RegionQuestion WithProposal(HttpRequest request)
    {
        if (IsAnswered(Shop))
            return this;

        var spoken = AcceptLanguage.ReadCodes(request).FirstOrDefault("");
        var language = Preference.ChosenLanguage(request)?.Code ?? (TextLanguages.Contains(spoken) ? spoken : null);
        var country = Countries.Propose(request);
        var currency = IsCurrencyOpen ? Countries.FindCurrency(country) : null;
        var proposal = Shop with { Language = language, Country = country, Currency = currency ?? Shop.Currency };
        return this with { IsProposal = true, Shop = proposal with { TimeZone = Shop.TimeZone ?? TimeZones.Propose(request.HttpContext) } };
    }
}
