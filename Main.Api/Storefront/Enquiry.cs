using Main.Api.Catalogue;
using ProductPlatform.Catalogue;

namespace Main.Api.Storefront;

/// <summary>A link with which a visitor writes to the shop or calls it. Titles repeat, so a message has the address of each product.</summary>
/// <param name="Page">The absolute address of the product or the list. The visitor pastes it if the link can't carry a text.</param>
internal sealed record Enquiry(Contact Contact, string Link, string Page)
{
    /// <summary>Some mail programs ignore a longer link.</summary>
    private const int MaxLinkLength = 1900;

    internal bool IsWhatsApp => Contact.Kind == ContactKind.WhatsApp;

    /// <summary>Returns the ways to ask about a product, beginning with that of its button. Empty if that opens a web page, or is missing.</summary>
    internal static List<Enquiry> ForProduct(Item item, ShopIdentity shop, HttpRequest request)
    {
        var own = Contact.From(shop.GetLink(item.Content with { Display = ProductDisplay.None }), shop);
        if (own is null && !item.IsSoldOut)
            return [];

        var general = Contact.List(shop, []);
        var title = item.Content.Title;
        var page = AbsoluteUrl.Create(request, item.Address);
        return Choose(own is null ? general : [own, .. general])
            .ConvertAll(contact =>
            {
                var written = contact.Kind == ContactKind.Mail ? $"{contact.Subject ?? title} {contact.Text}" : contact.Text;
                var isNamed = written?.Contains(title, StringComparison.Ordinal) == true;
                return new Enquiry(contact, contact.GetLink(title, [isNamed ? page : CreateLine(item, request)]), page);
            });
    }

    /// <summary>Returns the ways to ask about a list. A message has a line for each product. If they don't fit, it ends with the list's address.</summary>
    internal static List<Enquiry> ForList(CataloguePage list, ShopIdentity shop, HttpRequest request)
    {
        var shared = list.Share();
        var page = AbsoluteUrl.Create(request, CatalogueQuery.From(shared).GetUrl());
        var subject = list.Query is { IsMyLikes: true, Shared: null } ? T("My likes") : T("Enquiry");
        var lines = list.Items.Where(item => shared.Ids.Contains(item.Id)).Select(item => CreateLine(item, request)).ToList();
        return Choose(Contact.List(shop, list.Items.Select(item => item.Content)))
            .ConvertAll(contact => new Enquiry(contact, Fit(contact), page));

        string Fit(Contact contact)
        {
            if (lines.Count == shared.Ids.Count && contact.GetLink(subject, lines) is { Length: <= MaxLinkLength } complete)
                return complete;

            // The products matter more than the owner's text.
            if (Shorten(contact, 0).Length > MaxLinkLength)
                contact = contact with { Subject = null, Text = null };

            var count = 0;
            while (count < lines.Count && Shorten(contact, count + 1).Length <= MaxLinkLength)
                count++;
            return Shorten(contact, count);
        }

        string Shorten(Contact contact, int count) => contact.GetLink(subject, [.. lines.Take(count), "…", page]);
    }

    /// <summary>Returns the first contact, and the first one of each other way to write. WhatsApp and mail then stand side by side.</summary>
    private static List<Contact> Choose(List<Contact> contacts) =>
        contacts is [{ Kind: ContactKind.Phone } phone, ..]
            ? [phone, .. contacts.Where(contact => contact.Kind == ContactKind.WhatsApp).Take(1)]
            : [.. contacts.Where(contact => contact.Kind != ContactKind.Phone).DistinctBy(contact => contact.Kind)];

    private static string CreateLine(Item item, HttpRequest request) =>
        $"{item.Content.Title.ReplaceLineEndings(" ")}: {AbsoluteUrl.Create(request, item.Address)}";
}
