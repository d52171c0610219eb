using AngleSharp.Dom;
using AngleSharp.Html.Parser;
using Main.Data.Products;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests the list of new products.</summary>
public sealed class ArrivalTests : IAsyncLifetime
{
    /// <summary>The start of 1 January 2026 in Auckland.</summary>
    private static readonly DateTime Midnight = new(2025, 12, 31, 11, 0, 0, DateTimeKind.Utc);

    private readonly MainApiFixture _main = new();

    public async Task InitializeAsync()
    {
        await _main.InitializeAsync();
        await _main.SetIdentityAsync(ShopIdentity.Default with { TimeZone = "Pacific/Auckland", DefaultLink = "mailto:kai@ton.example" });
    }

    public Task DisposeAsync() => _main.DisposeAsync();

    [Fact]
    public async Task The_list_begins_with_the_day_of_the_shop_and_combines_with_the_other_arguments()
    {
        await AddAsync(
            Create(1, "Mug a", Midnight.AddDays(2), new() { Price = 30, Category = "Mugs" }),
            Create(2, "Mug b", Midnight.AddSeconds(-1), new() { Price = 5, Category = "Mugs" }),
            Create(3, "Jug c", Midnight, new() { Price = 10 }, featured: 1),
            Create(4, "Mug d", publishedAt: null)
        );
        await using var cached = _main.Start(_main.Admin, ("PageCache:Megabytes", "16"));
        using var http = cached.NewClient();
        (string Path, string Titles)[] lists =
        [
            ("/", "c a b d"),
            ("/?since=2026-01-01&utm_source=letter", "a c"),
            ("/?since=2026-01-02.", "a"),
            ("/?since=2025-12-31", "a c b"),
            ("/?since=2026-01-01&category=Mugs", "a"),
            ("/?since=2026-01-01&q=mug", "a"),
            ("/?since=2026-01-01&maxPrice=20", "c"),
            ("/?since=2026-01-01&sort=price", "c a"),
            ("/?since=9999-12-31", ""),
            ("/?since=0001-01-01", "c a b d"),
            ("/price-list", "c a b d"),
            ("/price-list?since=2026-01-01", "a c"),
            ("/price-list?products=2-4", "b d"),
        ];

        // The cache stores a page when it is requested again.
        foreach (var (path, titles) in lists.SelectMany(list => Enumerable.Repeat(list, 2)))
        {
            var page = await ReadAsync(path, http);
            Assert.Equal(
                (path, titles),
                (path, string.Join(' ', page.QuerySelectorAll(".products h2").Select(title => title.TextContent[^1])))
            );
        }

        var arrivals = await ReadAsync("/?since=2026-01-01");
        Assert.Equal("New since January 1, 2026", arrivals.QuerySelector("h1")!.TextContent);
        Assert.NotNull(arrivals.QuerySelector("meta[name=robots][content=noindex]"));
        Assert.Equal("/price-list?since=2026-01-01#print", arrivals.QuerySelector(".print")!.GetAttribute("href"));
        Assert.NotNull(arrivals.QuerySelector("footer a[href='/feed.xml']"));
        Assert.NotNull((await ReadAsync("/?since=2026-02-30")).QuerySelector(".notice"));
    }

    [Fact]
    public async Task An_enquiry_from_any_page_of_a_long_list_has_the_address_of_its_first_200_products()
    {
        await AddAsync([.. Enumerable.Range(1, 210).Select(id => Create(id, $"Mug {id}", Midnight.AddMinutes(id)))]);

        foreach (var number in (int[])[1, 2, 9])
        {
            var page = await ReadAsync($"/?since=2026-01-01&page={number}");

            var link = page.QuerySelector("a[data-enquiry]")!.GetAttribute("href")!;
            Assert.InRange(link.Length, 1, 2000);
            Assert.EndsWith(
                $"{_main.Http.BaseAddress}likes?products={string.Join('-', Enumerable.Range(11, 200).Reverse())}",
                Uri.UnescapeDataString(link),
                StringComparison.Ordinal
            );
            Assert.Contains("only the first 200 products", page.QuerySelector(".list-enquiry")!.TextContent, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(2, true)]
    [InlineData(3, false)]
    public async Task The_menu_offers_the_last_two_weeks_unless_they_have_nothing_or_most_of_the_shop(int recent, bool isOffered)
    {
        await AddAsync([.. Enumerable.Range(1, 4).Select(id => Create(id, "Mug", DateTime.UtcNow.AddDays(id <= recent ? -12 : -15)))]);

        var link = (await ReadAsync("/")).QuerySelectorAll(".categories a").SingleOrDefault(link => link.TextContent == "New");

        Assert.Equal(isOffered, link is not null);
        if (link is not null)
            Assert.Equal(recent, (await ReadAsync(link.GetAttribute("href")!)).QuerySelectorAll(".products li").Length);
    }

    private static Product Create(int id, string title, DateTime? publishedAt, ProductDetails? details = null, int? featured = null) =>
        new()
        {
            Id = id,
            Content = new(title, "i")
            {
                Details = details ?? ProductDetails.None,
                Display = new() { Featured = featured },
            },
            Version = 1,
            ChangedAt = DateTime.UtcNow,
            PublishedAt = publishedAt,
        };

    private Task AddAsync(params Product[] products) =>
        _main.WithDatabaseAsync(db =>
        {
            db.Products.AddRange(products);
            return db.SaveChangesAsync();
        });

    private async Task<IDocument> ReadAsync(string path, HttpClient? http = null) =>
        await new HtmlParser().ParseDocumentAsync(await (http ?? _main.Http).GetStringAsync(path));
}
