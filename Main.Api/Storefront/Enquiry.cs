using Main.Api.Catalogue;
using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Main.Api.Storefront;

/// <summary>A link with which a visitor writes to the shop or calls it. The page also shows its address, because not every device opens it.</summary>
/// <param name="Link">A mailto or tel address.</param>
internal sealed record Enquiry(string Link)
{
    private const string MailScheme = "mailto:";

    /// <summary>Some mail programs ignore a longer link.</summary>
    private const int MaxLinkLength = 1900;

    internal bool IsMail => Link.StartsWith(MailScheme, StringComparison.Ordinal);

    private string Target => Link.Split('?')[0];

    /// <summary>Returns the email address, or the phone number as the shop's country writes it.</summary>
    internal string GetAddress(ShopIdentity shop)
    {
        var address = Uri.UnescapeDataString(Target[(Target.IndexOf(':') + 1)..]);
        return IsMail ? address : PhoneLinks.Format(address, shop.Country);
    }

    /// <summary>Returns the way to ask about a product; null if it has none, or if its button opens a web page.</summary>
    internal static Enquiry? ForProduct(Item item, ShopIdentity shop, HttpRequest request)
    {
        var enquiry = item.IsSoldOut ? ForSoldOut(item, shop) : From(shop.GetLink(item.Content));
        // Titles repeat, so the subject alone doesn't tell the owner which product a mail is about.
        return enquiry is { IsMail: true }
            ? enquiry.WithDefault("subject", item.Content.Title).WithDefault("body", AbsoluteUrl.Create(request, item.Address))
            : enquiry;
    }

    /// <summary>Returns a mail that has a line for each product. If they don't fit, it ends with the address of the whole list.</summary>
    /// <param name="listUrl">The relative address of the whole list.</param>
    internal static Enquiry? ForList(CataloguePage list, string listUrl, ShopIdentity shop, HttpRequest request)
    {
        if (From(shop.FindContact(list.Items.Select(item => item.Content))) is not { } contact)
            return null;

        var subject = T("My likes");
        var lines = list.Items.Select(item => $"{item.Content.Title}: {AbsoluteUrl.Create(request, item.Address)}").ToList();
        var complete = contact.WithMail(subject, lines);
        if (lines.Count == list.Total && complete.Link.Length <= MaxLinkLength)
            return complete;

        var whole = AbsoluteUrl.Create(request, listUrl);
        while (lines.Count > 0 && contact.WithMail(subject, [.. lines, "…", whole]).Link.Length > MaxLinkLength)
            lines.RemoveAt(lines.Count - 1);

        return contact.WithMail(subject, [.. lines, "…", whole]);
    }

    /// <summary>Returns the email addresses and phone numbers of the shop, or else one of the products.</summary>
    internal static IEnumerable<string> ListContacts(ShopIdentity shop, IEnumerable<Item> items) =>
        shop
            .FooterLinks.Select(link => link.Address)
            .Prepend(shop.FindContact([]) ?? shop.FindContact(items.Select(item => item.Content)))
            .Append(shop.DefaultLink)
            .Select(link => From(link)?.GetAddress(shop))
            .OfType<string>()
            .Where(address => address.Length > 0)
            .Distinct();

    private static Enquiry? From(string? link) => ProductDetails.IsContactLink(link) ? new Enquiry(link!) : null;

    private static Enquiry? ForSoldOut(Item item, ShopIdentity shop) =>
        From(shop.GetLink(item.Content with { Display = ProductDisplay.None })) ?? From(shop.FindContact([]))?.WithMail(item.Content.Title);

    /// <summary>Adds a field of the mail, unless the owner's link has it.</summary>
    private Enquiry WithDefault(string name, string value)
    {
        // A number sign in a typed subject would end the link before the body.
        var query = Link[Target.Length..].TrimStart('?').Replace("#", "%23", StringComparison.Ordinal);
        var fields = query.Split('&', StringSplitOptions.RemoveEmptyEntries);
        return fields.Any(field => field.StartsWith(name + "=", StringComparison.OrdinalIgnoreCase))
            ? this
            : new Enquiry($"{Target}?{string.Join('&', fields.Append($"{name}={Uri.EscapeDataString(value)}"))}");
    }

    private Enquiry WithMail(string subject, List<string>? lines = null)
    {
        var body = lines is null ? "" : "&body=" + Uri.EscapeDataString(string.Join("\r\n", lines));
        return IsMail ? new Enquiry($"{Target}?subject={Uri.EscapeDataString(subject)}{body}") : this;
    }
}
