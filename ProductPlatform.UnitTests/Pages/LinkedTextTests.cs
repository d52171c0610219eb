using System.Text.Encodings.Web;
using Main.Api.Storefront;
using ProductPlatform.Text.Links;
using ProductPlatform.Web.Texts;

namespace ProductPlatform.UnitTests.Pages;

public sealed class LinkedTextTests
{
    [Theory]
    [InlineData("See https://a.example/?b=1&c.", """See <a href="https://a.example/?b=1&amp;c">https://a.example/?b=1&amp;c</a>.""")]
    [InlineData("(www.a.example/b_(c))", """(<a href="https://www.a.example/b_(c)">www.a.example/b_(c)</a>)""")]
    [InlineData("Ask me@a.example!", """Ask <a href="mailto:me@a.example">me@a.example</a>!""")]
    [InlineData("http://a.example\"><b>", """<a href="http://a.example">http://a.example</a>&quot;&gt;&lt;b&gt;""")]
    [InlineData("javascript:alert(1) https://. 2@4.50 {0}", "javascript:alert(1) https://. 2@4.50 {0}")]
    public void Addresses_become_links_and_all_else_stays_text(string text, string html)
    {
        using var writer = new StringWriter();

        LinkedText.Create(text, country: null).WriteTo(writer, HtmlEncoder.Default);

        Assert.Equal(html, writer.ToString());
    }

    [Theory]
    [InlineData("More at https://a.example/shop❤️ and www.b.example🌿", "https://a.example/shop https://www.b.example")]
    [InlineData("'o'brien@a.example' jörg@müller.example", "mailto:o'brien@a.example mailto:jörg@müller.example")]
    [InlineData("(see www.a.example).Next", "https://www.a.example")]
    [InlineData("https://a.example/v_ etsy.com/shop/clay", "https://a.example/v_ https://etsy.com/shop/clay")]
    [InlineData("お問い合わせはme@a.exampleまで", "mailto:me@a.example")]
    [InlineData("tel:+44 20 7946 0000.", "tel:+442079460000")]
    [InlineData("o’brien@a.example my_www.a.example a@b@c.example www. incl.tax/shipping Node.js", "")]
    public void An_address_is_linked_whole_or_not_at_all(string text, string addresses) =>
        Assert.Equal(addresses, string.Join(' ', TypedLinks.Find(text).Select(link => link.Address)));

    [Theory]
    [InlineData("Call +44 20 7946 0000.", null, "tel:+442079460000")]
    [InlineData("Tél. 021 555 01 23 ou me@a.example", "CH", "tel:+41215550123 mailto:me@a.example")]
    [InlineData("(030 / 23125 000)", "DE", "tel:+493023125000")]
    [InlineData("Tel. 030 231250 / 0171 3920000", "DE", "tel:+4930231250 tel:+491713920000")]
    [InlineData("Tel. 030 231250 9-18 Uhr", "DE", "tel:+4930231250")]
    [InlineData("+49 30 / 23125-000", null, "tel:+493023125000")]
    [InlineData("514 555-0142, 514.555.0144 or 1 (514) 555-0147", "CA", "tel:+15145550142 tel:+15145550144 tel:+15145550147")]
    [InlineData("Call us at 1-800-555-0146.", "CA", "tel:+18005550146")]
    [InlineData("電話は０３－１２３４－５６７８まで", "JP", "tel:+81312345678")]
    [InlineData("電話は03-1234-5678まで", "JP", "tel:+81312345678")]
    [InlineData("514 555 0142 mm, 20 x 514 555 0142, SKU 514-555-0142, 51 45 55 01 42, $514 555 0142", "CA", "")]
    [InlineData("Str. 36 38 40 42, 2020-2024, 32 12 34 56 kr", "DK", "")]
    [InlineData("030 23125000", null, "")]
    [InlineData("am 03.09.2027, 08.30-12.00 Uhr, 030 x 120 x 080 cm, EAN 0302312500012", "DE", "")]
    [InlineData("IBAN DE89 3704 0044 0532 0130 00", "DE", "")]
    public void A_phone_number_in_a_text_is_linked_and_other_numbers_are_not(string text, string? country, string addresses)
    {
        Assert.Equal(addresses, string.Join(' ', TypedLinks.FindWithPhoneNumbers(text, country).Select(link => link.Address)));
        Assert.Equal(
            addresses.Contains("tel:", StringComparison.Ordinal),
            $"{PageMarkdown.Render(text, country)}".Contains("href=\"tel:", StringComparison.Ordinal)
        );
    }

    [Fact]
    public void An_address_that_is_too_long_is_not_cut() => Assert.Empty(TypedLinks.Find("https://a.example/" + new string('a', 3000)));

    [Theory]
    [InlineData("o'brien@a.example", "mailto:o'brien@a.example")]
    [InlineData("Mailto:me@a.example?subject=A mug", "mailto:me@a.example?subject=A mug")]
    [InlineData("+49 (0)30 1234/56", "tel:+4930123456")]
    [InlineData("Tel: 020 7946 0000", "tel:02079460000")]
    [InlineData("müller.example#shop", "https://müller.example#shop")]
    [InlineData("mug.html", "mug.html")]
    [InlineData("12345678", "12345678")]
    public void A_typed_address_gets_its_scheme(string typed, string address) => Assert.Equal(address, TypedLinks.Complete(typed));
}
