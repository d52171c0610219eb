using Admin.Data.Products;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Users;

/// <summary>Tests that a permission allows no more than its name says.</summary>
public sealed class PermissionScopeTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly string[] ShopPages = ["/admin/shop", "/admin/front", "/admin/pages"];

    [Theory]
    [InlineData("groups.change", 403, 403)]
    [InlineData("shop.change", 200, 403)]
    [InlineData("webhooks.change", 403, 200)]
    public async Task The_shop_and_its_webhooks_have_permissions_of_their_own(string permission, int shop, int webhooks)
    {
        using var visitor = await dashboard.VisitAsync("products.view", permission);

        foreach (var path in ShopPages)
            Assert.Equal(shop, await visitor.StatusAsync(path));
        Assert.Equal(webhooks, await visitor.StatusAsync("/admin/webhooks/add"));
        Assert.Equal(webhooks == 200, (await visitor.ReadAsync("/admin")).Contains("href=\"/admin/webhooks\"", StringComparison.Ordinal));
    }

    [Fact]
    public async Task Adding_and_deleting_products_does_not_reveal_one()
    {
        var content = new ProductContent("Unannounced vase", "i");
        content = content with { Details = content.Details with { Category = "Unannounced series" } };
        var product = await dashboard.QueryAsync(db =>
            new ProductStore(db, TimeProvider.System).CreateAsync(content, 0, "test", CancellationToken.None, true)
        );
        using var visitor = await dashboard.VisitAsync("products.add", "products.delete");

        Assert.DoesNotContain("Unannounced", await visitor.ReadAsync($"/admin/products/add?from={product.Id}"), StringComparison.Ordinal);
        Assert.Equal(403, await visitor.StatusAsync($"/admin/products/{product.Id}/delete"));
    }
}
