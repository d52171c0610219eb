using Admin.Data.Products;
using Admin.Data.Webhooks;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Products;

namespace ProductPlatform.Fixtures.Browser;

/// <summary>The URLs of the dashboard's pages, with and without data.</summary>
internal static class DashboardPages
{
    /// <summary>Pages that together have all kinds of content: figures, lists, forms and details.</summary>
    internal static readonly string[] Typical =
    [
        "/admin",
        "/admin/products",
        "/admin/products/edit?q=mug",
        "/admin/products/{product}",
        "/admin/likes",
        "/admin/users/{user}",
        "/admin/changes",
        "/admin/login",
    ];

    internal static readonly string[] All =
    [
        "/admin",
        "/admin/products",
        "/admin/products?q=nothing-has-this",
        "/admin/products?state=deleted",
        "/admin/products?q=mug&sort=-likes",
        "/admin/products/edit?q=mug",
        "/admin/products/add",
        "/admin/products/import",
        "/admin/products/photos",
        "/admin/products/copies",
        "/admin/products/{product}",
        "/admin/products/{product}/history",
        "/admin/products/{product}/note",
        "/admin/products/{product}/delete",
        "/admin/likes",
        "/admin/likes?days=1",
        "/admin/likes?days=365",
        "/admin/likes?product={product}",
        "/admin/shop",
        "/admin/shop/contact",
        "/admin/shop/region",
        "/admin/shop/download",
        "/admin/shop/import",
        "/admin/front",
        "/admin/front/categories",
        "/admin/pages",
        "/admin/pages/edit?privacy=true",
        "/admin/products/featured",
        "/admin/products/attributes",
        "/admin/products/attribute?name=Glaze",
        "/admin/products?attribute=Glaze:Celadon&maxPrice=800",
        "/admin/users",
        "/admin/users?q=nothing-has-this",
        "/admin/users/add",
        "/admin/users/{user}",
        "/admin/users/{user}/password",
        "/admin/users/{user}/delete",
        "/admin/groups",
        "/admin/groups/add",
        "/admin/groups/{group}",
        "/admin/groups/{group}/delete",
        "/admin/share?campaign=market",
        "/admin/share/send?products={product}",
        "/admin/webhooks",
        "/admin/webhooks/add",
        "/admin/webhooks/{webhook}",
        "/admin/tokens",
        "/admin/tokens/add",
        "/admin/changes",
        "/admin/changes?q=nothing-has-this",
        "/admin/changes?from=2001-02-01&to=2001-02-28",
        "/admin/changes?product={product}",
        "/admin/deadletters?queue=main",
        "/admin/deadletters?queue=admin",
        "/admin/deadletters/letter?queue=main&id={letter}",
        "/admin/password",
        "/admin/account",
        "/admin/help",
        "/admin/help/colleagues",
        "/admin/lists",
        "/admin/search?q=a",
        "/admin/search?q=nothing-has-this",
        "/admin/login",
    ];

    /// <summary>Adds data for a page and returns its URL.</summary>
    internal static async Task<string> FillAsync(this BrowserFixture dashboard, string path)
    {
        await dashboard.AddOwnAccountAsync();
        var product = await dashboard.AddAsync("A mug");
        await dashboard.LikeAsync(product, 3);
        if (path.Contains("attribute", StringComparison.Ordinal))
        {
            var glazed = ProductMembers.Attributes.Write(product.Content, ProductAttributes.Empty.With("Glaze", "Celadon"));
            await dashboard.WithAsync((ProductStore store) => store.CreateAsync(glazed, 0, "seed", default));
        }

        if (path.Contains("{letter}", StringComparison.Ordinal))
            path = path.Replace("{letter}", await dashboard.AddDeadLetterAsync("\u0000 no json", "malformed"), StringComparison.Ordinal);
        if (path.Contains("{user}", StringComparison.Ordinal) || path.Contains("{group}", StringComparison.Ordinal))
        {
            var (user, group) = await dashboard.AddUserInGroupAsync();
            path = path.Replace("{user}", $"{user}", StringComparison.Ordinal).Replace("{group}", $"{group}", StringComparison.Ordinal);
        }

        if (path.Contains("{webhook}", StringComparison.Ordinal))
        {
            var webhook = await dashboard.WithAsync(
                (WebhookStore store) => store.AddAsync("https://example.org", WebhookTypes.Optional, _ => { }, default)
            );
            path = path.Replace("{webhook}", $"{webhook.Id}", StringComparison.Ordinal);
        }

        return path.Replace("{product}", $"{product.Id}", StringComparison.Ordinal);
    }
}
