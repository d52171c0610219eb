using System.Text.Encodings.Web;
using AngleSharp.Html.Parser;
using CsCheck;
using Main.Api.Storefront;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Web.Pages;

namespace ProductPlatform.UnitTests.Pages;

public sealed class TypedLinkPropertyTests
{
    private static readonly Gen<Link> Mail = Typed(Addresses.Mail, "mailto:");

    private static readonly Gen<string> HostAndPath = Gen.Select(Addresses.Host, Addresses.Path, (host, path) => host + path);

    private static readonly Gen<Link> InField = Gen.OneOf(Mail, Typed(Addresses.Host, "https://"), Typed(HostAndPath, "https://"));

    private static readonly Gen<(string Text, Link Link)> InText =
        from link in Gen.OneOf(
            Mail,
            Typed(HostAndPath.Select(address => "https://" + address), ""),
            Typed(Addresses.Host.Select(host => "www." + host), "https://")
        )
        from words in Words.Any.InAnyCase().InAnyForm().Joined(" ", 0, 3).Array[2]
        from marks in Gen.OneOf("|", "|.", "|,", "|!", "|?", "(|)", "„|“", "«|»", "\"|\"", "👉|🌿")
        select ($"{words[0]} {marks.Replace("|", link.Text, StringComparison.Ordinal)} {words[1]}", link);

    [Fact]
    public void An_address_in_a_field_gets_its_scheme() =>
        InField.ForAll(link => Assert.Equal(link.Address, TypedLinks.Complete(link.Text)));

    [Fact]
    public void An_address_in_a_description_is_linked_whole() =>
        InText.ForAll(sample =>
        {
            using var html = new StringWriter();

            LinkedText.Create(sample.Text).WriteTo(html, HtmlEncoder.Default);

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

    private static Gen<Link> Typed(Gen<string> addresses, string missingScheme) =>
        addresses.InAnyCase().Select(text => new Link(text, missingScheme + text));

    private static List<Link> ReadLinks(string html) =>
        [.. new HtmlParser().ParseDocument(html).Links.Select(link => new Link(link.TextContent, link.GetAttribute("href")!))];

    private sealed record Link(string Text, string Address);
}
