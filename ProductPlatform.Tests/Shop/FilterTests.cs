using System.Globalization;
using System.Text.Json.Nodes;
using AngleSharp.Dom;
using Main.Api.Catalogue;
using Main.Api.Catalogue.Memory;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Shop;

/// <summary>Tests how visitors and programs narrow a list by attributes, price and availability.</summary>
public sealed class FilterTests(FilterTests.Dealer dealer) : IClassFixture<FilterTests.Dealer>
{
    private const string Markup = "</script><b>\"Ä\" & 1:2";

    private HttpClient Http => dealer.Main.Http;

    [Theory]
    [InlineData("attribute=material:TEAK", "5 4 2 1")]
    [InlineData("attribute=Material:Oak&attribute=Material:Brass&attribute=Period:1960s", "3 1")]
    [InlineData("attribute=Material:Teak&category=tables&q=table&search=table", "4 2 1")]
    [InlineData("attribute=Material:Teak&available=true", "5 1")]
    [InlineData("minPrice=500&maxPrice=800", "3 1")]
    [InlineData("attribute=Size:80+cm&minPrice=&maxPrice=&available=false", "1")]
    [InlineData("attribute=Material:Marble", "")]
    [InlineData("attribute=Colour:Teak", "")]
    public async Task Pages_and_the_API_have_the_same_products(string arguments, string ids)
    {
        var list = await Http.ExpectAsync(200, "GET", $"/storefront/v1/products?{arguments}");
        var filters = await Http.ExpectAsync(200, "GET", $"/storefront/v1/filters?{arguments}");

        Assert.Equal(ids, string.Join(' ', list["items"]!.AsArray().Select(item => (int)item!["id"]!)));
        Assert.Equal(list["items"]!.AsArray().Count, (int)filters["products"]!);
        foreach (var path in (string[])["/", "/price-list"])
        {
            var page = await ReadAsync($"{path}?{arguments}");
            Assert.Equal(ids, string.Join(' ', ListIds(page).OrderDescending()));
            Assert.NotNull(page.QuerySelector("meta[name=robots][content=noindex]"));
        }
    }

    [Fact]
    public async Task The_API_counts_values_and_refuses_invalid_arguments()
    {
        var filters = await Http.ExpectAsync(
            200,
            "GET",
            "/storefront/v1/filters?category=Tables&attribute=Material:Teak&attribute=Material:Ash"
        );

        Assert.Equal(
            """
            {"products":3,"attributes":[{"name":"Period","values":[{"value":"1960s","products":2},{"value":"1970s","products":1}]},
            {"name":"Material","values":[{"value":"Teak","products":3},{"value":"Brass","products":1},{"value":"Oak","products":1},{"value":"Ash","products":0}]}]}
            """.ReplaceLineEndings(""),
            filters.ToJsonString()
        );
        foreach (var argument in (string[])["attribute=Teak", "attribute=:Teak", "minPrice=cheap", "maxPrice=-1", "available=yes"])
        {
            foreach (var route in (string[])["products", "filters"])
            {
                var problem = await Http.ExpectAsync(400, "GET", $"/storefront/v1/{route}?{argument}");
                Assert.Equal(argument.Split('=')[0], Assert.Single(problem["errors"]!.AsObject()).Key);
            }

            var page = await ReadAsync($"/?{argument}&attribute=Material:Oak");
            Assert.Equal([3], ListIds(page));
            Assert.StartsWith("A part of the filter", page.QuerySelector(".notice")!.TextContent, StringComparison.Ordinal);
        }
    }

    [Theory]
    [InlineData("q=table&attribute=Period:1960s")]
    [InlineData("q=tables&category=Lamps")]
    [InlineData("q=tabel&maxPrice=900&sort=price")]
    [InlineData("q=lamps&attribute=Material:Teak")]
    public async Task A_value_leads_to_as_many_products_as_its_count(string arguments)
    {
        var labels = (await ReadAsync($"/?{arguments}&minPrice=0")).QuerySelectorAll(".filter .values label");

        Assert.NotEmpty(labels);
        foreach (var label in labels)
        {
            var value = label.QuerySelector("input")!.GetAttribute("value")!;
            var others = arguments
                .Split('&')
                .Where(other => !other.StartsWith($"attribute={value.Split(':')[0]}", StringComparison.Ordinal));
            var page = await ReadAsync($"/?{string.Join('&', others)}&minPrice=0&attribute={value}");
            Assert.Equal($"({ListIds(page).Count()})", label.QuerySelector("small")!.TextContent);
        }
    }

    [Fact]
    public async Task A_search_reads_the_values_and_ranks_by_the_words_of_the_title() =>
        Assert.Equal([1, 4, 5, 3], ListIds(await ReadAsync("/?q=teak+table+1960s")).Take(4));

    [Fact]
    public async Task A_product_has_its_attributes_as_text_in_the_order_of_the_shop()
    {
        var page = await ReadAsync("/products/1");
        var schema = JsonNode.Parse(page.QuerySelector("[type='application/ld+json']")!.TextContent)!["additionalProperty"]!.AsArray();
        var product = await Http.ExpectAsync(200, "GET", "/storefront/v1/products/1");

        string[] names = ["Period", "Material", "Note", "Size"];
        string[] values = ["1960s", "Teak", "Brass", Markup, "80 cm"];
        Assert.Equal(names, page.QuerySelectorAll(".attributes th").Select(cell => cell.TextContent));
        Assert.Equal(names, product["attributes"]!.AsObject().Select(attribute => attribute.Key));
        Assert.Equal(values, page.QuerySelectorAll(".attributes a").Select(link => link.TextContent));
        Assert.Equal(values, schema.Select(property => (string?)property!["value"]));
        foreach (var link in page.QuerySelectorAll(".attributes a"))
            Assert.Contains(1, ListIds(await ReadAsync(link.GetAttribute("href")!)));
    }

    [Fact]
    public async Task A_filtered_response_is_never_stored_nor_taken_from_the_cache()
    {
        await using var app = dealer.Main.Start(dealer.Main.Admin, ("PageCache:Megabytes", "16"));
        using var http = app.NewClient();
        foreach (var path in (string[])["/", "/price-list", "/categories", "/storefront/v1/products", "/storefront/v1/filters"])
        {
            foreach (var query in (string[])["", "?attribute=Material:Oak", "?maxPrice=600", "?available=true"])
            {
                for (var repetition = 0; repetition < 3; repetition++)
                {
                    using var response = await http.GetAsync(path + query);
                    Assert.True(query == "" || response.Headers.Age is null, path + query);
                }
            }
        }
    }

    [Fact]
    public async Task A_product_whose_texts_are_not_in_memory_can_be_filtered()
    {
        await using var shop = await FollowedShop.CreateAsync(products: 6000, megabytes: 0);
        await shop.Db.Database.ExecuteSqlAsync(
            $$"""UPDATE product SET attributes = '{"Material":["Teak"]}', reserved = id = 2 WHERE id < 4"""
        );

        var list = new FilteredList(
            await shop.GetAsync(),
            ShopIdentity.Default,
            ProductFilter.Parse("?attribute=Material:Teak&available=true"),
            null
        );

        Assert.Equal([3, 1], list.Select(Sorting.Newest).From(0));
    }

    private static IEnumerable<int> ListIds(IDocument page) =>
        page.QuerySelectorAll(".products h2 a")
            .Select(link => int.Parse(link.GetAttribute("href")!.Split('/')[^1], CultureInfo.InvariantCulture));

    private async Task<IDocument> ReadAsync(string path) => PageForm.Parse(await Http.GetStringAsync(path));

    /// <summary>A shop of single pieces. The second is sold, and the fourth reserved.</summary>
    public sealed class Dealer : IAsyncLifetime
    {
        public MainApiFixture Main { get; } = new();

        public async Task InitializeAsync()
        {
            await Main.InitializeAsync();
            await Main.SetIdentityAsync(ShopIdentity.Default with { SinglePieces = true, Attributes = [new("period")] });
            await AddAsync(
                1,
                "Teak table",
                "Tables",
                800,
                ["Material:Teak", "Material:Brass", "Period:1960s", "Size:80 cm", $"Note:{Markup}"]
            );
            await AddAsync(2, "Teak side table", "Tables", 600, ["Material:Teak", "Period:1970s"], new() { SoldOut = true });
            await AddAsync(3, "Oak table", "Tables", 500, ["Material:Oak", "Period:1960s"], description: "Goes with teak.");
            await AddAsync(4, "Dining table", "Tables", null, ["Material:Teak", "Period:1960s"], new() { Reserved = true });
            await AddAsync(5, "Lamp", "Lamps", 90, ["Material:teak", "Period:1960s", "Use:Tables"]);
        }

        public Task DisposeAsync() => Main.DisposeAsync();

        private Task<int> AddAsync(
            int id,
            string title,
            string category,
            decimal? price,
            string[] values,
            ProductDisplay? display = null,
            string? description = null
        ) =>
            Main.AddProductAsync(
                title,
                details: new()
                {
                    Category = category,
                    Price = price,
                    Description = description,
                    Attributes = AttributeFilter.Parse(values)!.Chosen,
                },
                display: display,
                id: id
            );
    }
}
