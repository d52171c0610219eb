using System.Text.Json.Nodes;
using System.Web;
using Admin.Api.Dashboard.Sharing;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Sharing;

public sealed class ReadyMessageTests
{
    private const string Link = "https://shop.example/likes?products=1-2&utm_source=a%20b";

    [Fact]
    public void Mail_and_WhatsApp_get_the_listed_titles_and_the_whole_link_in_a_short_address() =>
        Gen.OneOf(Words.Any, Gen.OneOf<string>("&body=", "#1", "50%", "a+b", "{0}", "🪑", "?"))
            .Joined(" ", 1, 12)
            .Array[1, 80]
            .ForAll(
                titles =>
                {
                    var shop = ShopIdentity.Default with { Name = titles[0] };
                    var products = titles.Select(title => new ProductContent(title, ""));

                    var message = ReadyMessage.Write(shop, products, titles.Length, Link, areNew: true);

                    var mail = HttpUtility.ParseQueryString(message.MailUrl["mailto:?".Length..]);
                    var text = HttpUtility.ParseQueryString(new Uri(message.WhatsAppUrl).Query)["text"]!;
                    var lines = text.Split('\n');
                    Assert.Equal($"New at {titles[0]}", mail["subject"]);
                    Assert.Equal(lines, mail["body"]!.Split("\r\n"));
                    Assert.Equal(titles.Take(message.Listed), lines.Where(line => line.StartsWith('•')).Select(line => line[2..]));
                    Assert.Equal(message.Listed < titles.Length, lines.Contains($"… and {titles.Length - message.Listed} more"));
                    Assert.Equal(Link, lines[^1]);
                    Assert.InRange(message.MailUrl.Length, 0, 8000);
                    Assert.InRange(message.Listed, 1, 50);
                },
                count: 100
            );

    [Fact]
    public void A_price_is_the_current_one_with_the_note_of_the_shop()
    {
        var shop = new ShopIdentity("Laden", "EUR") { Language = "de", PriceNote = "inkl. MwSt." };
        var product = new ProductContent("Vase", "")
        {
            Details = new() { Price = 19.5m, FormerPrice = 30 },
            Display = new() { Reserved = true },
        };

        var message = ReadyMessage.Write(shop, [product], 1, Link, areNew: false);

        Assert.Equal($"Laden\n\n• Vase – 19,50\u00a0€ (Reserviert)\n\ninkl. MwSt.\n\n{Link}", message.Text);
    }

    [Fact]
    public void Each_language_of_the_shop_has_the_labels_of_its_pages()
    {
        var files = Directory.GetFiles(Path.Combine(Repository.Root, "Main.Api", "Languages"), "*.json");

        Assert.NotEmpty(files);
        Assert.All(files, file =>
        {
            var pages = JsonNode.Parse(File.ReadAllText(file))!["pages"]!;
            var words = MessageWords.For(Path.GetFileNameWithoutExtension(file));
            Assert.Equal(($"{pages["Reserved"]}", $"{pages["Sold"]}", $"{pages["Sold out"]}"), (words.Reserved, words.Sold, words.SoldOut));
        });
    }
}
