using Admin.Data.Products;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Tokens;

public sealed class HiddenProductAccessTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Notice = "Anybody can read hidden products";

    [Fact]
    public async Task With_the_setting_only_clients_with_a_token_get_hidden_products()
    {
        var hidden = await AddAsync(isHidden: true);
        var visible = await AddAsync(isHidden: false);
        var owner = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        await using var app = dashboard.Start(("Api:HiddenProductsNeedToken", "true"));
        using var anybody = app.NewVisitor();
        using var reader = app.NewVisitor();
        reader.Http.DefaultRequestHeaders.Authorization = new("Bearer", await dashboard.AddTokenAsync(owner, "products:read"));
        // A session doesn't count as a token.
        await anybody.SignInAsync(owner.UserName!, TestPassword.Text);

        foreach (var query in (string[])["", "?search=draft", $"?after={hidden.Id - 1}&limit=1"])
        {
            Assert.Contains(hidden.Title, await reader.ReadAsync("/api/products" + query), StringComparison.Ordinal);
            using var response = await anybody.GetAsync("/api/products" + query);
            var list = await response.Content.ReadAsStringAsync();
            Assert.Contains(visible.Title, list, StringComparison.Ordinal);
            Assert.DoesNotContain(hidden.Title, list, StringComparison.Ordinal);
            Assert.Contains("Authorization", response.Headers.Vary);
        }

        foreach (var (path, status) in new[] { ($"/{hidden.Id}", 404), ($"/{hidden.Id}/visibility", 404), ("?visible=false", 401) })
        {
            Assert.Equal(status, await anybody.StatusAsync("/api/products" + path));
            Assert.Equal(200, await reader.StatusAsync("/api/products" + path));
        }

        Assert.DoesNotContain(Notice, await anybody.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Contains("Only clients with a token", await anybody.ReadAsync("/openapi/v1.json"), StringComparison.Ordinal);
        reader.Http.DefaultRequestHeaders.Authorization = new("Bearer", "revoked");
        Assert.Equal(401, await reader.StatusAsync("/api/products"));
        reader.Http.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            await dashboard.AddTokenAsync(await dashboard.AddUserAsync(), "products:read")
        );
        Assert.Equal(403, await reader.StatusAsync("/api/products"));
    }

    [Fact]
    public async Task Without_the_setting_anybody_gets_them_and_the_overview_says_so()
    {
        var hidden = await AddAsync(isHidden: true);
        using var anybody = dashboard.NewVisitor();
        using var administrator = await dashboard.VisitAsSuperuserAsync();

        Assert.Contains(hidden.Title, await anybody.ReadAsync("/api/products?visible=false"), StringComparison.Ordinal);
        Assert.Matches($"{Notice}.*Api__HiddenProductsNeedToken=true", await administrator.ReadAsync("/admin"));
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
