using Admin.Api.Dashboard.TextPages;
using AngleSharp.Html.Parser;
using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Text.Links;
using ProductPlatform.Web.Texts;

namespace ProductPlatform.UnitTests.Pages;

/// <summary>Tests photos and placeholders in text pages, and what the shop's country and language make of typed text.</summary>
public sealed class OwnTextTests
{
    private const string Picture = "0123456789abcdef0123456789abcdef";

    [Fact]
    public void The_country_completes_a_local_number_and_leaves_a_foreign_one() =>
        Phones.Any.ForAll(phone =>
        {
            Assert.Equal($"tel:{phone.Dialed}", TypedLinks.Complete(phone.National, phone.Country));
            Assert.Equal($"tel:{phone.Dialed}", TypedLinks.Complete(phone.International, "DE"));
        });

    [Fact]
    public void A_number_without_its_area_code_or_its_plus_never_reaches_another_one() =>
        Phones
            .Any.Where(phone => phone.National[0] == '0' && phone.National.Contains(' '))
            .ForAll(phone =>
            {
                foreach (var typed in (string[])[phone.Dialed[1..], phone.National.Split(' ', 2)[1].TrimStart('0', ' ')])
                    Assert.Contains(TypedLinks.Complete(typed, phone.Country), (string[])[typed, $"tel:{phone.Dialed}"]);
            });

    [Fact]
    public void A_link_in_a_page_can_have_a_local_number() =>
        Assert.Contains("tel:+493023125000", $"{PageMarkdown.Render("[Anrufen](030 / 23125 000)", "DE")}", StringComparison.Ordinal);

    [Theory]
    [InlineData("Über Größen", "de", "ueber-groessen")]
    [InlineData("U\u0308ber mich", "de", "ueber-mich")]
    [InlineData("Pingüino", "es", "pinguino")]
    public void German_addresses_spell_out_umlauts(string title, string language, string slug) =>
        Assert.Equal(slug, Slugs.Create(title, language));

    [Fact]
    public void Words_in_brackets_are_a_placeholder_unless_they_belong_to_a_link_or_a_photo() =>
        Words
            .Any.Joined(" ", 3, 8)
            .ForAll(
                words =>
                {
                    var filled = $"[{words}](example.com) ![{words}](/pictures/{Picture}.webp) [{words}][1] a [at] b [2]\n\n[1]: /pages/a";
                    Assert.Empty(Placeholders.Find(filled));
                    Assert.Equal([$"[{words}]"], Placeholders.Find($"- [**{words}**]\n\n{filled}"));
                },
                count: 200
            );

    [Theory]
    [InlineData(2, 1)]
    [InlineData(-5, 1)]
    [InlineData(null, 2)]
    public void A_photo_becomes_a_paragraph_with_its_size_after_the_line_of_the_cursor(int? cursor, int place)
    {
        var form = new PageForm { Text = "Kiln\r\n\r\nWheel", Cursor = cursor };

        form.Insert(new(Picture, 1200, 1600));

        var page = new HtmlParser().ParseDocument($"{PageMarkdown.Render(form.Text)}").Body!;
        var photo = page.Children[place].QuerySelector("img[width='1200'][height='1600']")!;
        Assert.StartsWith($"/pictures/{Picture}-small.webp 300w,", photo.GetAttribute("srcset"), StringComparison.Ordinal);
        Assert.Equal("KilnWheel", page.TextContent.ReplaceLineEndings(""));
    }

    [Fact]
    public void A_photo_is_loaded_only_from_the_shop_and_its_description_stays_text()
    {
        var html = PageMarkdown.Render($"![a\" <b>](https://old.example/pictures/{Picture}.webp) ![b](https://other.example/b.jpg)");

        var photo = Assert.Single(new HtmlParser().ParseDocument($"{html}").Images);
        Assert.Equal(($"/pictures/{Picture}.webp", "a\" <b>"), (photo.GetAttribute("src"), photo.AlternativeText));
    }
}
