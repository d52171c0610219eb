using Admin.Data.Products;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Tokens;

public sealed class HiddenProductAccessTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task Only_clients_with_a_token_get_hidden_products()
    {
        var hidden = await AddAsync(isHidden: true);
        var visible = await AddAsync(isHidden: false);
        var owner = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        // A session doesn't count as a token.
        using var anybody = await dashboard.VisitAsync(owner);
        using var reader = dashboard.NewVisitor();
        reader.Http.DefaultRequestHeaders.Authorization = new("Bearer", await dashboard.AddTokenAsync(owner, "products:read"));

        await AssertHiddenAsync(anybody, hidden, visible);
        foreach (var path in ListPaths(hidden))
            Assert.Contains(hidden.Title, await reader.ReadAsync(path), StringComparison.Ordinal);
        foreach (var path in (string[])[$"/{hidden.Id}", $"/{hidden.Id}/visibility", "?visible=false"])
            Assert.Equal(200, await reader.StatusAsync("/api/products" + path));

        reader.Http.DefaultRequestHeaders.Authorization = new("Bearer", "revoked");
        Assert.Equal(401, await reader.StatusAsync("/api/products"));
        reader.Http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            await dashboard.AddTokenAsync(await dashboard.AddUserAsync(), "products:read")
        );
        Assert.Equal(403, await reader.StatusAsync("/api/products"));
    }

    [Fact]
    public async Task No_setting_shows_hidden_products_in_Production()
    {
        var hidden = await AddAsync(isHidden: true);
        var visible = await AddAsync(isHidden: false);
        await using var app = dashboard.Start(
            ("environment", "Production"),
            ("SECRET_NAME", ""),
            ("Api:AnonymousWrites", "true"),
            ("Api:HiddenProductsNeedToken", "false")
        );
        using var anybody = app.NewVisitor();

        await AssertHiddenAsync(anybody, hidden, visible);
        await anybody.Http.ExpectAsync(401, "POST", "/api/v2/products", """{"title":"Bowl"}""");
        var path = $"/api/products/{hidden.Id}";
        Assert.Equal(404, (await Answer.GetAsync(anybody.Http, "PUT", $"{path}/visibility", """{"visible":true}""")).Status);
        Assert.Equal(404, (await Answer.GetAsync(anybody.Http, "DELETE", path)).Status);
    }

    [Fact]
    public async Task In_Development_a_local_program_gets_hidden_products_and_a_foreign_page_does_not()
    {
        var hidden = await AddAsync(isHidden: true);
        var visible = await AddAsync(isHidden: false);
        await using var app = dashboard.Start();
        using var program = app.NewVisitor();

        foreach (var path in ListPaths(hidden).Append($"/api/v2/products/{hidden.Id}"))
            Assert.Contains(hidden.Title, await program.ReadAsync(path), StringComparison.Ordinal);
        foreach (
            var (name, value) in new[] { ("Origin", "http://localhost:9"), ("Sec-Fetch-Site", "same-site"), ("Host", "other.example") }
        )
        {
            using var page = app.NewVisitor();
            page.Http.DefaultRequestHeaders.Add(name, value);
            await AssertHiddenAsync(page, hidden, visible);
        }
    }

    private static string[] ListPaths(Product hidden) =>
        ["/api/products", "/api/products?search=draft", $"/api/products?after={hidden.Id - 1}&limit=1"];

    private static async Task AssertHiddenAsync(Visitor client, Product hidden, Product visible)
    {
        foreach (var path in ListPaths(hidden))
        {
            using var response = await client.GetAsync(path);
            var list = await response.Content.ReadAsStringAsync();
            Assert.Contains(visible.Title, list, StringComparison.Ordinal);
            Assert.DoesNotContain(hidden.Title, list, StringComparison.Ordinal);
            Assert.Contains("Authorization", response.Headers.Vary);
        }

        Assert.Equal(404, await client.StatusAsync($"/api/products/{hidden.Id}"));
        Assert.Equal(404, await client.StatusAsync($"/api/products/{hidden.Id}/visibility"));
        foreach (var path in (string[])["products?visible=false", $"v2/products/{hidden.Id}", "v2/changes", "v2/insights/products"])
            Assert.Equal(401, await client.StatusAsync($"/api/{path}"));
    }

    private Task<Product> AddAsync(bool isHidden) =>
        dashboard.QueryAsync(db =>
            new ProductStore(db, TimeProvider.System).CreateAsync(
                new($"Draft {Guid.NewGuid():N}", "i"),
                0,
                "test",
                CancellationToken.None,
                isHidden
            )
        );
}
