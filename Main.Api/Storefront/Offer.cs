using Main.Api.Catalogue;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>The link with which a visitor buys a product or asks about it. A sold-out product can only be asked about.</summary>
/// <param name="IsOwnText">Whether the owner wrote the text, so that it isn't translated.</param>
/// <param name="Enquiry">Null if the link opens a web page.</param>
internal sealed record Offer(string Link, string Text, bool IsOwnText, Enquiry? Enquiry)
{
    internal static Offer? Find(Item item, ShopIdentity shop, HttpRequest request)
    {
        var enquiry = Enquiry.ForProduct(item, shop, request);
        if ((enquiry?.Link ?? shop.GetLink(item.Content)) is not { } link)
            return null;

        var ownText = item.IsSoldOut ? null : shop.LinkText;
        return new Offer(link, ownText ?? (enquiry is null ? T("Buy") : T("Ask about this")), ownText is not null, enquiry);
    }
}
