using System.Text.Json;
using System.Text.Json.Nodes;
using ProductPlatform.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class StorefrontApiTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    private const string Products = "/storefront/v1/products";
    private const string Shoppers = "/storefront/v1/shoppers";

    private HttpClient Http => apis.Shop;

    [Fact]
    public async Task Every_detail_can_be_written_and_is_returned_by_both_APIs()
    {
        var fields = typeof(ProductDetails)
            .GetProperties()
            .Where(field => field.Name != nameof(ProductDetails.PriceBeforeSale))
            .ToDictionary(
                field => JsonNamingPolicy.CamelCase.ConvertName(field.Name),
                JsonNode (field) => field.PropertyType == typeof(string) ? $"https://shop.example/{field.Name}" : "1.50"
            );
        fields["title"] = "Complete";
        fields["attributes"] = new JsonObject { ["Material"] = new JsonArray("Teak", "Brass") };
        var id = await apis.CreateAsync(fields);
        await apis.WaitForShopAsync();

        var inAdmin = await apis.Admin.ExpectAsync(200, "GET", $"/api/v2/products/{id}");
        var inShop = await Http.ExpectAsync(200, "GET", $"{Products}/{id}");

        Assert.All(fields, field => Assert.Equal(($"{field.Value}", $"{field.Value}"), ($"{inAdmin[field.Key]}", $"{inShop[field.Key]}")));
    }

    [Fact]
    public async Task Anyone_can_read_the_visible_products_in_each_order()
    {
        await apis.CreateAsync(
            new
            {
                title = "A",
                category = "Vases",
                price = 10,
                featured = 1,
            }
        );
        var liked = await apis.CreateAsync(new { title = "B", category = "Vases" });
        await apis.CreateAsync(
            new
            {
                title = "C",
                category = "Vases",
                price = 9,
            }
        );
        var hidden = await apis.CreateAsync(
            new
            {
                title = "D",
                category = "Vases",
                visible = false,
            }
        );
        await apis.WaitForShopAsync();
        await Http.ExpectAsync(204, "PUT", $"{Shoppers}/sorter/likes/{liked}");
        using var http = apis.MainApp.NewClient();

        foreach (var list in (string[])[$"{Products}?limit=1&category=Vases", $"{Products}?limit=1&search=vases"])
        {
            Assert.Equal(["C", "B", "A"], await http.ListTitlesAsync(list));
            Assert.Equal(["A", "C", "B"], await http.ListTitlesAsync($"{list}&sort=featured"));
            Assert.Equal(["B", "C", "A"], await http.ListTitlesAsync($"{list}&sort=likes"));
            Assert.Equal(["C", "A", "B"], await http.ListTitlesAsync($"{list}&sort=price"));
            Assert.Equal(["A", "C", "B"], await http.ListTitlesAsync($"{list}&sort=-price"));
        }

        await http.ExpectAsync(404, "GET", $"{Products}/{hidden}");
        await http.ExpectAsync(200, "HEAD", Products);
    }

    [Theory]
    [InlineData("sort=oldest&limit=0", "limit sort")]
    [InlineData("sort=", "sort")]
    [InlineData("after=e30", "after")]
    public async Task Wrong_arguments_are_named_also_for_a_browser(string query, string fields) =>
        Assert.Equal(fields, (await Http.ExpectAsync(400, "GET", $"{Products}?{query}", null, ("Accept", "text/html"))).GetInvalidFields());

    [Fact]
    public async Task Each_shopper_counts_once_in_both_services()
    {
        var id = await apis.CreateAsync(new { title = "Liked" });
        await apis.WaitForShopAsync();
        string[] references = ["a%2Fb", "a%2fb", "a%2Fb", "a%252Fb", "A%2FB"];

        await Task.WhenAll(references.Select(reference => Http.ExpectAsync(204, "PUT", $"{Shoppers}/{reference}/likes/{id}")));
        await AssertLikesAsync(id, 3);
        await Http.ExpectAsync(204, "DELETE", $"{Shoppers}/a%2Fb/likes/{id}");
        await Http.ExpectAsync(204, "DELETE", $"{Shoppers}/a%2Fb/likes/{id}");
        await AssertLikesAsync(id, 2);
    }

    [Fact]
    public async Task The_like_of_a_hidden_product_is_not_listed_but_can_be_removed()
    {
        const string likes = $"{Shoppers}/lister/likes";
        int[] ids =
        [
            await apis.CreateAsync(new { title = "First" }),
            await apis.CreateAsync(new { title = "Hidden" }),
            await apis.CreateAsync(new { title = "Last" }),
        ];
        await apis.WaitForShopAsync();
        foreach (var id in ids)
            await Http.ExpectAsync(204, "PUT", $"{likes}/{id}");
        await apis.Admin.ExpectAsync(200, "PATCH", $"/api/v2/products/{ids[1]}", """{"visible":false}""");
        await apis.WaitForShopAsync();

        Assert.Equal(["Last", "First"], await Http.ListTitlesAsync($"{likes}?limit=1"));
        await Http.ExpectAsync(404, "PUT", $"{Shoppers}/other/likes/{ids[1]}");
        await Http.ExpectAsync(204, "DELETE", $"{likes}/{ids[1]}");
        await apis.Admin.ExpectAsync(200, "PATCH", $"/api/v2/products/{ids[1]}", """{"visible":true}""");
        await apis.WaitForShopAsync();
        await AssertLikesAsync(ids[1], 0);
    }

    [Theory]
    [InlineData("GET", "?limit=0")]
    [InlineData("PUT", "/1")]
    [InlineData("DELETE", "/1")]
    public async Task The_likes_of_shoppers_need_a_key(string method, string path)
    {
        using var http = apis.MainApp.NewClient();

        await http.ExpectAsync(401, method, $"{Shoppers}/1/likes{path}");
        await http.ExpectAsync(401, method, $"{Shoppers}/1/likes{path}", null, ("Authorization", "Bearer "));
        await http.ExpectAsync(401, method, $"{Shoppers}/1/likes{path}", null, ("Authorization", "Bearer an-earlier-key"));
    }

    private async Task AssertLikesAsync(int id, int likes)
    {
        Assert.Equal(likes, (int)(await Http.ExpectAsync(200, "GET", $"{Products}/{id}"))["likes"]!);
        await Eventually.GetAsync(
            () => apis.Admin.ExpectAsync(200, "GET", $"/api/v2/products/{id}"),
            product => (int)product["likes"]! == likes
        );
    }
}
