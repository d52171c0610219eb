using System.Net;
using System.Text.Json;
using Admin.Data.Products;

namespace ProductPlatform.Tests.DjangoApi;

public sealed class ProductListTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    [Fact]
    public async Task The_complete_list_is_an_array_sorted_by_id()
    {
        var ids = new[] { await admin.CreateProductAsync("a"), await admin.CreateProductAsync("b") };
        var answer = await Answer.GetAsync(admin.Http, "GET", "/api/products");

        Assert.Equal((200, "application/json"), (answer.Status, answer.ContentType));
        Assert.EndsWith(
            $$"""{"id":{{ids[0]}},"title":"a","image":"i","likes":0},{"id":{{ids[1]}},"title":"b","image":"i","likes":0}]""",
            answer.Body,
            StringComparison.Ordinal
        );
        var all = JsonElement.Parse(answer.Body).EnumerateArray().Select(product => product.GetProperty("id").GetInt32()).ToList();
        Assert.Equal(all.Order(), all);
    }

    [Fact]
    public async Task Pages_link_to_the_next_page_with_the_same_search()
    {
        var word = Guid.NewGuid().ToString("N");
        var ids = new List<int>();
        for (var i = 0; i < 5; i++)
            ids.Add(await admin.CreateProductAsync($"{word} {i}"));

        var seen = new List<int>();
        var next = $"/api/products?limit=2&search={word}";
        var pages = 0;
        while (next is not null)
        {
            using var response = await admin.Http.GetAsync(next);
            seen.AddRange(
                JsonElement
                    .Parse(await response.Content.ReadAsStringAsync())
                    .EnumerateArray()
                    .Select(product => product.GetProperty("id").GetInt32())
            );
            next = response.Headers.TryGetValues("Link", out var links) ? Assert.Single(links).Split('<', '>')[1] : null;
            Assert.True(next?.StartsWith("http://", StringComparison.Ordinal) ?? true, next);
            pages++;
        }

        Assert.Equal(ids, seen);
        Assert.Equal(3, pages);
    }

    [Fact]
    public async Task A_search_has_no_wildcards()
    {
        var id = await admin.CreateProductAsync("100%_sure\\");
        await admin.CreateProductAsync("100 unsure");
        Assert.Equal(
            Answer.Json(HttpStatusCode.OK, $$"""[{"id":{{id}},"title":"100%_sure\\","image":"i","likes":0}]"""),
            await Answer.GetAsync(admin.Http, "GET", "/api/products?search=0%25_sure%5C")
        );
    }

    [Fact]
    public async Task A_search_without_matches_returns_an_empty_array() =>
        Assert.Equal(
            Answer.Json(HttpStatusCode.OK, "[]"),
            await Answer.GetAsync(admin.Http, "GET", $"/api/products?search={Guid.NewGuid():N}")
        );

    [Theory]
    [InlineData("limit=0", """{"limit":["Ensure this value is greater than or equal to 1."]}""")]
    [InlineData("limit=1001", """{"limit":["Ensure this value is less than or equal to 1000."]}""")]
    [InlineData(
        "limit=x&after=-1",
        """{"limit":["A valid integer is required."],"after":["Ensure this value is greater than or equal to 0."]}"""
    )]
    public async Task Invalid_paging_parameters_are_rejected(string query, string expected) =>
        Assert.Equal(Answer.Json(HttpStatusCode.BadRequest, expected), await Answer.GetAsync(admin.Http, "GET", $"/api/products?{query}"));

    [Fact]
    public async Task A_long_list_is_complete()
    {
        const int Count = 3000;
        await admin.WithDatabaseAsync(async db =>
        {
            db.Products.AddRange(
                Enumerable.Range(0, Count).Select(i => new Product { Title = $"bulk {i} {new string('x', 100)}", Image = "i" })
            );
            await db.SaveChangesAsync();
        });

        var answer = await Answer.GetAsync(admin.Http, "GET", "/api/products");

        Assert.True(
            JsonElement
                .Parse(answer.Body)
                .EnumerateArray()
                .Count(product => product.GetProperty("title").GetString()!.StartsWith("bulk", StringComparison.Ordinal)) >= Count
        );
    }
}
