using ProductPlatform.Catalogue;
using ProductPlatform.Text.Links;

namespace Main.Api.Storefront;

internal enum ContactKind
{
    Mail,
    WhatsApp,
    Phone,
}

/// <summary>A way to reach the owner, read from one of her links.</summary>
/// <param name="Target">The link without a subject and a text.</param>
/// <param name="Address">The email address, or the number as the shop's country writes it. Empty if the link has none.</param>
internal sealed record Contact(ContactKind Kind, string Target, string Address)
{
    /// <summary>The owner's own subject of a mail.</summary>
    internal string? Subject { get; init; }

    /// <summary>The owner's own beginning of the message.</summary>
    internal string? Text { get; init; }

    /// <summary>Whether this is a short link of WhatsApp, which opens the chat without a given text.</summary>
    internal bool DropsText => Kind == ContactKind.WhatsApp && Address.Length == 0;

    /// <returns>Null if the link opens a web page.</returns>
    internal static Contact? From(string? link, ShopIdentity shop)
    {
        if (WhatsAppLink.Parse(link, shop.Country) is { IsChat: true } chat)
        {
            var number = chat.Number is null ? "" : PhoneLinks.Format(chat.Number, shop.Country);
            return new Contact(ContactKind.WhatsApp, chat.Address, number) { Text = chat.Text };
        }

        if (link is null || !ProductDetails.IsContactLink(link))
            return null;

        var target = link.Split('?')[0];
        var address = Uri.UnescapeDataString(target[(target.IndexOf(':') + 1)..]);
        return link.StartsWith("tel:", StringComparison.Ordinal)
            ? new Contact(ContactKind.Phone, link, PhoneLinks.Format(address, shop.Country))
            : FromMail(target, address, LinkField.Parse(link[target.Length..].TrimStart('?')));
    }

    /// <summary>
    /// Returns the contacts in the default link, the footer and the links of some products, in this order. Those that can't carry a text
    /// come last. Only the default link keeps its texts, because the others were written for another purpose.
    /// </summary>
    internal static List<Contact> List(ShopIdentity shop, IEnumerable<ProductContent> products)
    {
        var ofShop = shop.FooterLinks.Select(link => From(link.Address, shop));
        // A short link can lead to one product in WhatsApp's catalogue.
        var ofProducts = products
            .Select(product => product.Details.Link)
            .Distinct()
            .Select(link => From(link, shop))
            .Where(contact => contact is { DropsText: false });
        var general = From(shop.DefaultLink, shop) is { } own
            ? own with
            {
                Subject = KeepGeneral(own.Subject),
                Text = KeepGeneral(own.Text),
            }
            : null;
        return
        [
            .. ofShop
                .Concat(ofProducts)
                .OfType<Contact>()
                .Select(Contact? (contact) => contact with { Subject = null, Text = null })
                .Prepend(general)
                .OfType<Contact>()
                .OrderBy(contact => (contact.Kind == ContactKind.Phone, contact.DropsText)),
        ];
    }

    /// <summary>Returns the addresses and numbers of the shop, or else one of the products.</summary>
    internal static IEnumerable<string> ListAddresses(ShopIdentity shop, IEnumerable<ProductContent> products) =>
        (List(shop, []) is [_, ..] own ? own : List(shop, products).Take(1))
            .Select(contact => contact.Address)
            .Where(address => address.Length > 0)
            .Distinct();

    /// <summary>Returns the link with a message. The message is its last argument, which my-likes.js relies on.</summary>
    internal string GetLink(string subject, IEnumerable<string> lines)
    {
        var message = string.Join('\n', Text is null ? lines : lines.Prepend(Text.TrimEnd()));
        return Kind switch
        {
            ContactKind.Mail => Append(Append(Target, "subject", Subject ?? subject), "body", message.ReplaceLineEndings("\r\n")),
            ContactKind.WhatsApp when !DropsText => Append(Target, "text", message),
            _ => Target,
        };
    }

    private static Contact FromMail(string target, string address, List<LinkField> fields)
    {
        var others = fields.Where(field => field.Name is not ("subject" or "body"));
        var link = others.Aggregate(target, (start, field) => Append(start, field.Name, Uri.UnescapeDataString(field.Value)));
        return new Contact(ContactKind.Mail, link, address) { Subject = Read("subject"), Text = Read("body") };

        string? Read(string name) =>
            fields.Find(field => field.Name == name).Value is { Length: > 0 } value ? Uri.UnescapeDataString(value) : null;
    }

    /// <summary>A text with a placeholder is about a single product.</summary>
    private static string? KeepGeneral(string? text) =>
        text is null || text.Contains("{title}", StringComparison.Ordinal) || text.Contains("{sku}", StringComparison.Ordinal)
            ? null
            : text;

    private static string Append(string link, string name, string value) =>
        $"{link}{(link.Contains('?') ? '&' : '?')}{name}={Uri.EscapeDataString(value)}";
}
