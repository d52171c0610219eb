using System.Web;
using CsCheck;
using Main.Api.Catalogue;
using Main.Api.Storefront;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Text.Links;

namespace ProductPlatform.UnitTests.Storefront;

/// <summary>Tests the links that owners paste for enquiries, and the addresses of lists that visitors pass on.</summary>
public sealed class ContactTests
{
    private const string Line = "Mug & jug + 100%: https://shop.example/products/7";

    private static readonly ShopIdentity Belgian = ShopIdentity.Default with { Country = "BE" };

    private static readonly Gen<string> Sentence = Gen.OneOf(Words.Any, Gen.OneOf("salt & pepper", "#4", "10%", "?", "🙂", "order:"))
        .Joined(" ", 1, 6);

    [Fact]
    public void Each_form_of_a_WhatsApp_link_reaches_the_number_with_the_own_text_and_the_product() =>
        Gen.Select(
                Gen.OneOf(
                    "wa.me/{0}?",
                    "https://wa.me/{0}/?",
                    "Wa.me/{0}&",
                    "http://www.wa.me/{0}?",
                    "https://api.whatsapp.com/send?phone={0}&",
                    "https://api.whatsapp.com/send/?app_absent=0&phone={0}&type=phone_number&",
                    "web.whatsapp.com/send?phone={0}&amp;",
                    "whatsapp://send?phone={0}&"
                ),
                Gen.OneOf("32470{0}", "+32470{0}", "%2B32470{0}", "0032470{0}", "0470{0}", "+32 (0)470-{0}"),
                Gen.Int[100_000, 999_999],
                Sentence,
                Gen.Int[0, 2]
            )
            .ForAll(input =>
            {
                var (form, number, digits, text, encoding) = input;
                string[] encoded = [text, Uri.EscapeDataString(text), HttpUtility.UrlEncode(text)];
                var pasted = $"{form.Replace("{0}", number.Replace("{0}", $"{digits}"))}text={encoded[encoding]}";
                var stored = TypedLinks.Complete(pasted, "BE");

                var link = new Uri(Contact.From(stored, Belgian)!.GetLink("Mug", [Line]));

                var arguments = HttpUtility.ParseQueryString(link.Query);
                Assert.True(ShopIdentity.IsDefaultLink(stored));
                Assert.Equal($"32470{digits}", link.Host == "wa.me" ? link.AbsolutePath[1..] : arguments["phone"]);
                Assert.Equal($"{text}\n{Line}", arguments["text"]);
            });

    [Fact]
    public void A_mail_has_the_own_texts_and_then_the_product() =>
        Gen.Select(
                Sentence,
                Sentence,
                Gen.Bool,
                Gen.OneOf("Body={1}&cc=kai@ton.example&subject={0}", "cc=kai@ton.example&SUBJECT={0}&body={1}")
            )
            .ForAll(input =>
            {
                var (subject, text, isEncoded, form) = input;
                var query = form.Replace("{0}", Encode(subject)).Replace("{1}", Encode(text));

                var link = Contact.From($"mailto:ann@ton.example?{query}", Belgian)!.GetLink("Mug", [Line]).Split('?');

                var fields = HttpUtility.ParseQueryString(link[1]);
                Assert.Equal(
                    ("mailto:ann@ton.example", "kai@ton.example", subject, $"{text}\r\n{Line}"),
                    (link[0], fields["cc"], fields["subject"], fields["body"])
                );

                string Encode(string value) => isEncoded ? Uri.EscapeDataString(value) : value;
            });

    [Theory]
    [InlineData("https://wa.me/message/4XK2ABCDE7PQ1", true)]
    [InlineData("https://api.whatsapp.com/message/4XK2ABCDE7PQ1?autoload=1&app_absent=0", true)]
    [InlineData("https://wa.me/qr/ABCD1234", true)]
    [InlineData("https://wa.me/c/32470123456", true)]
    [InlineData("https://wa.me/p/5512345/32470123456", true)]
    [InlineData("https://wa.link/x1y2z3", true)]
    [InlineData("https://chat.whatsapp.com/Abc123", false)]
    [InlineData("https://whatsapp.com/channel/0029Va123", false)]
    [InlineData("https://wa.me/?text=Look", false)]
    [InlineData("https://wa.me.example/32470123456", null)]
    [InlineData("https://notwhatsapp.com/send?phone=32470123456", null)]
    public void A_link_without_a_number_stays_as_it_is_and_a_group_is_no_contact(string link, bool? isChat)
    {
        Assert.Equal(isChat, WhatsAppLink.Parse(link, "BE")?.IsChat);
        Assert.Equal(isChat == true ? link : null, Contact.From(link, Belgian)?.GetLink("Mug", [Line]));
    }

    [Fact]
    public void A_shared_list_keeps_its_products_whatever_sticks_to_its_address() =>
        Gen.Select(
                Gen.Int[1, int.MaxValue].ArrayUnique[1, 20],
                Gen.OneOf("-", "\u2011", "-\u200B"),
                Gen.OneOf("", ".", ",", ")", ").", "!", "…", "。", "”", "-", " ", ".Thanks", ",open-9-17", "?ref=a-1", "\u200E")
            )
            .ForAll(input => Assert.Equal(input.Item1, SharedList.Parse(string.Join(input.Item2, input.Item1) + input.Item3)!.Ids));
}
