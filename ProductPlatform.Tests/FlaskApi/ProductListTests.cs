using System.Net;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.FlaskApi;

public sealed class ProductListTests(MainApiFixture main) : IAsyncLifetime, IClassFixture<MainApiFixture>
{
    public Task InitializeAsync() => main.WithDatabaseAsync(db => db.Products.ExecuteDeleteAsync());

    [Theory]
    [InlineData("/flask/api/products")]
    [InlineData("/flask/api/products/")]
    public async Task The_list_is_an_array_sorted_by_id_without_deleted_products(string path)
    {
        Assert.Equal(Answer.Json(HttpStatusCode.OK, "[]"), await Answer.GetAsync(main.Http, "GET", path));

        var ids = new[] { await main.AddProductAsync("café 😀", "<i>"), await main.AddProductAsync("café 😀", "<i>") };
        await main.AddProductAsync(deletedAt: DateTime.UnixEpoch);

        Assert.Equal(
            Answer.Json(
                HttpStatusCode.OK,
                $"[{string.Join(',', ids.Order().Select(id => $$"""{"id":{{id}},"image":"<i>","title":"café 😀"}"""))}]"
            ),
            await Answer.GetAsync(main.Http, "GET", path, headers: ("Accept", "text/csv"))
        );
    }

    [Fact]
    public async Task Pages_link_to_the_next_page()
    {
        var ids = new List<int>();
        for (var i = 0; i < 5; i++)
            ids.Add(await main.AddProductAsync());

        var seen = new List<int>();
        var next = "/flask/api/products?limit=2";
        while (next is not null)
        {
            using var response = await main.Http.GetAsync(next);
            seen.AddRange(
                JsonElement
                    .Parse(await response.Content.ReadAsStringAsync())
                    .EnumerateArray()
                    .Select(product => product.GetProperty("id").GetInt32())
            );
            next = response.Headers.TryGetValues("Link", out var links) ? Assert.Single(links).Split('<', '>')[1] : null;
        }

        Assert.Equal(ids.Order(), seen);
    }

    [Fact]
    public async Task Invalid_paging_parameters_are_rejected() =>
        Assert.Equal(
            new Answer(
                400,
                "application/problem+json",
                """{"type":"about:blank","title":"Bad Request","status":400,"detail":"The query is not valid.","message":"The query is not valid.","errors":{"limit":["A valid integer is required."]}}"""
            ),
            await Answer.GetAsync(main.Http, "GET", "/flask/api/products?limit=x")
        );

    [Fact]
    public async Task An_unchanged_list_returns_304()
    {
        var id = await main.AddProductAsync("old");
        var tag = await TagAsync();
        Assert.Equal(
            new Answer(304, null, ""),
            await Answer.GetAsync(main.Http, "GET", "/flask/api/products", headers: ("If-None-Match", tag))
        );

        // An event without a version changes the title but not the version.
        await main.WithDatabaseAsync(db =>
            db.Products.Where(product => product.Id == id).ExecuteUpdateAsync(change => change.SetProperty(product => product.Title, "new"))
        );
        var renamed = await TagAsync();
        await main.AddProductAsync();
        var added = await TagAsync();
        await main.WithDatabaseAsync(db =>
            db.Products.Where(product => product.Id == id)
                .ExecuteUpdateAsync(change => change.SetProperty(product => product.DeletedAt, DateTime.UnixEpoch))
        );
        var deleted = await TagAsync();

        Assert.Equal(4, new[] { tag, renamed, added, deleted }.Distinct().Count());
        Assert.Equal(200, (await Answer.GetAsync(main.Http, "GET", "/flask/api/products", headers: ("If-None-Match", tag))).Status);
    }

    public Task DisposeAsync() => Task.CompletedTask;

    private async Task<string> TagAsync()
    {
        using var response = await main.Http.GetAsync("/flask/api/products");
        return response.Headers.ETag!.ToString();
    }
}
