using System.Security.Cryptography;
using System.Text.RegularExpressions;
using Admin.Data;
using Admin.Data.Products;
using Admin.Data.Shop;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop;

/// <summary>Moves a whole shop to an empty installation, and compares what visitors see.</summary>
public sealed partial class MovedShopTests
{
    private const int Count = 300;

    private static readonly string[] Titles = ["Große Schüssel", "=Vase, \"tall\"", "'Tis a jug", "茶碗", "#N/A", "Untitled"];
    private static readonly string?[] Categories = ["Cups", "Plates & bowls", "Été > Jardin", null];

    /// <summary>The other pages are found through their links.</summary>
    private static readonly string[] Starts =
    [
        "/",
        "/categories",
        "/price-list",
        "/embed",
        "/feed.xml",
        "/sitemap.xml",
        "/pages/about",
        "/?category=Mugs",
        "/?attribute=Größe:001",
        "/products/5",
        "/products/50",
    ];

    [Fact]
    public async Task A_shop_that_is_imported_twice_after_the_first_is_gone_has_the_same_public_pages()
    {
        byte[] zip;
        Dictionary<string, string> expected;
        List<string> products;
        await using (var first = await TestShop.StartAsync(Zips.Origin))
        {
            await first.Scenario.StartMainWorkerAsync();
            await FillAsync(first);
            expected = await VisitAsync(first);
            products = await DescribeProductsAsync(first);
            zip = await first.DownloadAsync();
        }

        await using var second = await TestShop.StartAsync("https://new.example");
        await second.Scenario.StartMainWorkerAsync();
        var result = await second.ConfirmAsync(await second.PreviewAsync(zip));
        var changes = await CountChangesAsync(second);
        var repeated = await second.PreviewAsync(zip);
        await second.ConfirmAsync(repeated, ("replacesSettings", "true"), ("replacesPages", "true"));

        Assert.Contains(
            $"Products: {Count}. Text pages: 3. The settings were replaced.",
            TestShop.ReadText(result),
            StringComparison.Ordinal
        );
        Assert.Contains("Nothing would change.", repeated, StringComparison.Ordinal);
        Assert.Equal(changes, await CountChangesAsync(second));
        Assert.Equal(products, await DescribeProductsAsync(second));
        var actual = await VisitAsync(second);
        Assert.Equal(expected.Keys.Order(StringComparer.Ordinal), actual.Keys.Order(StringComparer.Ordinal));
        foreach (var (path, answer) in expected)
            Assert.Equal($"{path} {answer}", $"{path} {actual[path]}");
        Assert.InRange(expected.Keys.Count(path => path.StartsWith("/products/", StringComparison.Ordinal)), Count - 10, Count + 10);
        Assert.InRange(expected.Keys.Count(path => path.EndsWith("-preview.jpg", StringComparison.Ordinal)), Count - 10, Count + 10);
        Assert.Equal(Count + 2, (await second.AddAsync(new ProductContent("Later", ""))).Id);
    }

    private static async Task FillAsync(TestShop shop)
    {
        var detail = shop.Address + (await shop.AddPhotoAsync(seed: 1000)).GetPath();
        for (var id = 1; id <= Count + 1; id++)
        {
            var content = new ProductContent(
                $"{Titles[id % Titles.Length]} {id / 20}",
                shop.Address + (await shop.AddPhotoAsync(id)).GetPath()
            )
            {
                Details = new ProductDetails
                {
                    Description = id % 3 == 0 ? null : $"<b>Glazed</b> &amp; fired;\n- piece {id}",
                    Price = id % 7 == 0 ? null : id * 1.125m,
                    FormerPrice = id % 9 == 0 ? 1000 : null,
                    Sku = id % 2 == 0 ? $"00{id}" : null,
                    Category = Categories[id % Categories.Length],
                    Link = id % 11 == 0 ? $"{shop.Address}/pages/story" : null,
                    Attributes = ProductAttributes
                        .Empty.With("Glaze, =raw", Titles.Take(id % 4))
                        .With("Größe", id % 5 == 0 ? [] : [$"00{id % 2}"]),
                },
                Display = new ProductDisplay
                {
                    Gallery = id % 10 == 0 ? new Gallery([detail, "https://elsewhere.example/a,b.jpg"]) : Gallery.Empty,
                    SoldOut = id % 13 == 0,
                    Reserved = id % 17 == 0,
                    Featured = id % 90 == 0 ? 4 - id / 90 : null,
                },
            };
            await shop.AddAsync(content, isHidden: id % 50 == 0, likes: (ulong)id);
        }

        // The gap must stay, and these two are newer than their IDs say.
        await shop.WithAsync((ProductStore store) => store.DeleteAsync(5, null, "owner", default));
        foreach (var id in new[] { 200, 100 })
        {
            await shop.WithAsync(
                (ProductStore store) => store.UpdateAsync(id, new(content => content, "owner") { IsHidden = false }, null, default)
            );
        }

        var photo = await shop.AddPhotoAsync(seed: 1001, width: 900);
        var text = $"![]({photo.GetPath()}#900x40)\n\nSee [this](/products/7) and <{shop.Address}/products/8>.";
        await shop.SaveAsync(new TextPage("about", "About", text));
        await shop.SaveAsync(new TextPage("story", "Our story", text), id: 1);
        await shop.SaveAsync(new TextPage("legal", "Legal notice", "Ünïcode & more") { IsFooterOnly = true });
        await shop.SaveAsync(new TextPage("care", "Care", "Wash by hand."));
        await shop.WithAsync((ShopStore store) => store.AddRenameAsync(new CategoryRename("Mugs", "Cups"), default));
        var logo = await shop.AddPhotoAsync(seed: 1002);
        var opening = await shop.AddPhotoAsync(seed: 1003, width: 1200);
        await shop.ChangeAsync(_ => new ShopIdentity("Töpferei", "EUR")
        {
            Tagline = "Made by hand",
            Logo = logo,
            Accent = "#204060",
            FooterLinks = [new FooterLink("Bestseller", $"{shop.Address}/products/9")],
            DefaultLink = "mailto:anna@example.org?subject={title}",
            PriceNote = "incl. VAT",
            Language = "de",
            Country = "DE",
            Announcement = "Market on Sunday",
            OpeningPicture = opening,
            OpeningText = "Welcome",
            CategoryOrder = ["Plates & bowls", "Cups"],
            Attributes = [new AttributeSetting("Größe"), new AttributeSetting("Glaze, =raw", IsFilter: false)],
            PageOrder = [3, 1, 2],
            SinglePieces = true,
            TimeZone = "Europe/Berlin",
        });
    }

    private static async Task<List<string>> DescribeProductsAsync(TestShop shop) =>
        (await shop.ListProductsAsync()).ConvertAll(product =>
            $"{product.Id} {product.IsHidden} {product.Likes} {product.Content}".Replace(shop.Address, "{shop}", StringComparison.Ordinal)
        );

    private static Task<(int, int, long, long)> CountChangesAsync(TestShop shop) =>
        shop.WithAsync(
            async (AdminDbContext db) =>
                (
                    await db.ProductHistory.CountAsync(),
                    await db.AuditLog.CountAsync(),
                    await db.Pages.MaxAsync(page => page.Version),
                    (await StoredShop.ReadAsync(db, default)).Version
                )
        );

    /// <summary>Follows all links to products, pages, lists and photos. Returns the answers by their paths.</summary>
    private static async Task<Dictionary<string, string>> VisitAsync(TestShop shop)
    {
        await WaitForMainAsync(shop.Scenario);
        await using var main = MainApp.Start(
            shop.Scenario.MainDatabase,
            shop.Scenario.Broker,
            shop.App.ClientOptions.BaseAddress,
            shop.Settings
        );
        using var visitor = main.NewClient();
        Dictionary<string, string> answers = [];
        var waiting = new Queue<string>(Starts);
        while (waiting.TryDequeue(out var path))
        {
            if (answers.ContainsKey(path))
                continue;

            using var answer = await visitor.GetAsync(path);
            var body = path.StartsWith("/pictures/", StringComparison.Ordinal)
                ? Convert.ToHexString(SHA256.HashData(await answer.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync()))
                : await answer.Content.ReadAsStringAsync();
            var text = $"{answer.StatusCode} {answer.Headers.Location}\n{body}";
            answers[path] = OfInstallation.Replace(text, "").Replace(new Uri(shop.Address).Host, "{shop}", StringComparison.Ordinal);
            foreach (Match link in Link.Matches(text))
                waiting.Enqueue(System.Net.WebUtility.HtmlDecode(link.Value));
        }

        return answers;
    }

    private static Task WaitForMainAsync(Scenario scenario) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var admin = scenario.OpenAdmin();
                await using var main = scenario.OpenMain();
                var visible = await admin.Products.CountAsync(product => product.HiddenAt == null);
                return await main.Products.CountAsync(product => product.DeletedAt == null) == visible
                    && await main.Products.AnyAsync(product => product.Id == 100)
                    && await ReadVersionsAsync(main) == await ReadVersionsAsync(admin);
            },
            "Main has the whole shop"
        );

    private static async Task<(long, long, long)> ReadVersionsAsync(DbContext db)
    {
        var shop = await StoredShop.ReadAsync(db, default);
        return (shop.Version, shop.RenamesVersion, await db.Set<StoredPage>().SumAsync(page => page.Version));
    }

    [GeneratedRegex(
        """/pictures/[0-9a-f]{32}[\w.-]+|(?<=href=")(/products/\d+|/pages/[\w-]+|/\?(category=[^"&]+&amp;)?(page|category)=[^"&]+)(?=")""",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex Link { get; }

    /// <summary>Matches the times and the IDs that an installation gives to the products that it receives.</summary>
    [GeneratedRegex(
        "<(pubDate|lastBuildDate|lastmod)>[^<]*|urn:uuid:[0-9a-f-]+",
        RegexOptions.ExplicitCapture,
        matchTimeoutMilliseconds: 5000
    )]
    private static partial Regex OfInstallation { get; }
}
