using Main.Api.Catalogue;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Main.Api.Storefront;

/// <summary>The link with which a visitor buys a product or asks about it. A sold-out product can only be asked about.</summary>
/// <param name="IsOwnText">Whether the owner wrote the text, so that it isn't translated.</param>
/// <param name="Enquiries">That of the link, and then other ways to ask. Empty if the link opens a web page.</param>
internal sealed record Offer(string Link, string Text, bool IsOwnText, List<Enquiry> Enquiries)
{
    internal static Offer? Find(Item item, ShopIdentity shop, HttpRequest request)
    {
        var enquiries = Enquiry.ForProduct(item, shop, request);
        var first = enquiries.FirstOrDefault();
        if ((first?.Link ?? shop.GetLink(item.Content)) is not { } link)
            return null;

        var ownText = item.IsSoldOut ? null : shop.LinkText;
        var usualText = first switch
        {
            { IsWhatsApp: true } => T("Ask on WhatsApp"),
            not null => T("Ask about this"),
            null => WhatsAppLink.Parse(link, shop.Country) is null ? T("Buy") : T("Open WhatsApp"),
        };
        return new Offer(link, ownText ?? usualText, ownText is not null, enquiries);
    }
}
