using System.Text.Encodings.Web;
using AngleSharp.Html.Parser;
using CsCheck;
using Main.Api.Storefront;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Text.Links;
using ProductPlatform.Web.Texts;

namespace ProductPlatform.UnitTests.Pages;

public sealed class TypedLinkPropertyTests
{
    private static readonly Gen<Link> Mail =
        from address in Addresses.Mail.InAnyCase().With(text => text.InAnyForm().Typeset())
        from at in Gen.Int[1, address.Entered.Length - 1]
        from lineBreak in Gen.OneOf("", "", "\u00AD", "\u200B")
        select new Link(address.Entered.Insert(at, lineBreak), "mailto:" + address.Meant);

    private static readonly Gen<string> HostAndPath = Gen.Select(Addresses.Host, Addresses.Path, (host, path) => host + path);

    private static readonly Gen<Link> InField = Gen.OneOf(Mail, Typed(Addresses.Host, "https://"), Typed(HostAndPath, "https://"));

    private static readonly Gen<(string Text, Link Link)> InText =
        from link in Gen.OneOf(
            Mail,
            Typed(HostAndPath.Select(address => "https://" + address), ""),
            Typed(HostAndPath, "https://"),
            Typed(Addresses.Host.Select(host => "www." + host), "https://")
        )
        from words in Words.Any.InAnyCase().InAnyForm().Joined(" ", 0, 3).Array[2]
        from marks in Gen.OneOf("|", "|.", "|,", "|!", "|?", "(|)", "„|“", "«|»", "\"|\"", "👉|🌿")
        from pasted in Gen.Const(link.Text).Pasted()
        select ($"{words[0]} {marks.Replace("|", pasted, StringComparison.Ordinal)} {words[1]}", link);

    [Fact]
    public void An_address_in_a_field_gets_its_scheme() =>
        InField
            .SelectMany(link => Gen.Const(link.Text).Pasted(), (link, text) => link with { Text = text })
            .ForAll(link => Assert.Equal(link.Address, TypedLinks.Complete(link.Text)));

    [Fact]
    public void A_phone_number_with_its_country_code_becomes_a_link()
    {
        var links =
            from phone in Phones.Any
            from prefix in Gen.OneOf("+", "00", "Tel. +")
            from separator in Gen.Char[" -./–"]
            from text in Gen.Const(prefix + phone.International[1..].Replace(' ', separator)).Typeset().Pasted()
            select new Link(text, "tel:" + phone.Dialed);

        links.ForAll(link => Assert.Equal(link.Address, TypedLinks.Complete(link.Text)));
    }

    [Fact]
    public void A_phone_number_in_a_text_is_linked_with_all_its_digits()
    {
        var texts =
            from phone in Phones.Any
            from number in Gen.Const(phone.International).Typeset().Pasted()
            from word in Words.Any
            select (Text: $"{word} tel:{number}, {word}", phone.Dialed);

        texts.ForAll(sample =>
            Assert.Equal(["tel:" + sample.Dialed], TypedLinks.Find(sample.Text).Select(link => string.Concat(link.Address.Split('-', '.'))))
        );
    }

    [Fact]
    public void An_address_in_a_description_is_linked_whole() =>
        InText.ForAll(sample =>
        {
            using var html = new StringWriter();

            LinkedText.Create(sample.Text, country: null).WriteTo(html, HtmlEncoder.Default);

            Assert.Equal([sample.Link], ReadLinks(html.ToString()));
        });

    [Fact]
    public void An_address_in_a_text_page_is_linked_whole() =>
        InText.ForAll(sample =>
            Assert.Equal([sample.Link.Text], ReadLinks(PageMarkdown.Render(sample.Text).ToString()).Select(link => link.Text))
        );

    [Fact]
    public void An_email_address_can_be_the_target_of_a_link() =>
        Mail.ForAll(mail =>
        {
            var link = Assert.Single(ReadLinks(PageMarkdown.Render($"[Mail]({mail.Text})").ToString()));

            Assert.Equal(mail.Address, Uri.UnescapeDataString(link.Address));
        });

    /// <summary><see cref="Uri"/> counts each separate accent twice in the length of a label, so a name has only some of them.</summary>
    private static Gen<Link> Typed(Gen<string> addresses, string missingScheme) =>
        addresses
            .InAnyCase()
            .InAnyForm()
            .Where(text => text.Count(sign => sign is >= '\u0300' and <= '\u036F') <= 15)
            .With(Words.Typeset)
            .Select(text => new Link(text.Entered, missingScheme + text.Meant));

    private static List<Link> ReadLinks(string html) =>
        [.. new HtmlParser().ParseDocument(html).Links.Select(link => new Link(link.TextContent, link.GetAttribute("href")!))];

    private sealed record Link(string Text, string Address);
}
