using Admin.Languages;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Sharing;

/// <summary>A message to customers. It is made of <see cref="ProductContent"/>, which has only what visitors may see.</summary>
/// <param name="Listed">The number of products that the text names.</param>
internal sealed record ReadyMessage(string Subject, string Text, int Listed)
{
    /// <summary>Mail programs and WhatsApp get the text in an address, and some refuse one of more than 8,000 characters.</summary>
    private const int MaxEscapedLength = 6000;

    private const int MaxListed = 50;

    internal string MailUrl => $"mailto:?subject={Uri.EscapeDataString(Subject)}&body={Escape(Text)}";

    internal string WhatsAppUrl => $"https://wa.me/?text={Uri.EscapeDataString(Text)}";

    /// <summary>Writes in the language of the shop, or else in that of the dashboard.</summary>
    /// <param name="total">The number of products that the link shows.</param>
    internal static ReadyMessage Write(ShopIdentity shop, IEnumerable<ProductContent> products, int total, string link, bool areNew)
    {
        var language = shop.Language ?? Language.Current.Code;
        var words = MessageWords.For(language);
        var ofDashboard = PageCulture.Current;
        PageCulture.Current = Cultures.Find($"{language}-{shop.Country}") ?? ofDashboard;
        try
        {
            var subject = areNew ? string.Format(PageCulture.Current, words.News, shop.Name) : shop.Name;
            var listed = products.Take(MaxListed).ToList();
            string text;
            while (Escape(text = Compose(subject, listed)).Length > MaxEscapedLength && listed.Count > 0)
                listed.RemoveAt(listed.Count - 1);
            return new ReadyMessage(subject, text, listed.Count);
        }
        finally
        {
            PageCulture.Current = ofDashboard;
        }

        string Compose(string subject, List<ProductContent> listed)
        {
            var lines = listed.ConvertAll(product => Describe(product, shop, words));
            if (listed.Count > 0 && total > listed.Count)
                lines.Add(string.Format(PageCulture.Current, words.More, Numbers.Format(total - listed.Count)));
            var note = listed.Exists(product => shop.FindShownPrice(product) is not null) ? shop.PriceNote : null;
            string?[] paragraphs = [subject, string.Join('\n', lines), note, link];
            return string.Join("\n\n", paragraphs.Where(paragraph => !string.IsNullOrEmpty(paragraph)));
        }
    }

    private static string Describe(ProductContent product, ShopIdentity shop, MessageWords words)
    {
        var price = shop.FindShownPrice(product) is { } shown ? $" – {Currencies.Format(shown.Price, shop.Currency)}" : "";
        var state = product.Display.GetAvailability() switch
        {
            Availability.Reserved => $" ({words.Reserved})",
            Availability.SoldOut => $" ({(shop.SinglePieces ? words.Sold : words.SoldOut)})",
            _ => "",
        };
        return $"• {product.Title.ReplaceLineEndings(" ")}{price}{state}";
    }

    /// <summary>RFC 6068 requires CRLF in the body of a mail.</summary>
    private static string Escape(string text) => Uri.EscapeDataString(text.ReplaceLineEndings("\r\n"));
}
