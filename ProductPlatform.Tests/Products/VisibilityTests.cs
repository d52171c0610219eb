using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests hiding and showing products in the dashboard.</summary>
public sealed partial class VisibilityTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = "w" + Guid.NewGuid().ToString("N")[..10];

    [Fact]
    public async Task All_found_products_are_hidden_at_once_and_an_undo_shows_them()
    {
        await AddAsync("lamp");
        await AddAsync("mug");
        var hidden = await AddAsync("cup", isHidden: true);
        using var visitor = await dashboard.VisitAsync("products.change");

        using var response = await visitor.PostAsync(
            "/admin/products/visibility",
            [("everything", "true"), ("filter", $"?q={_word}"), ("visible", "false")]
        );
        var list = await visitor.ReadAsync(response.Headers.Location!.OriginalString);

        Assert.Contains("2 products are now hidden in the shop.", list, StringComparison.Ordinal);
        Assert.Equal(0, await CountVisibleAsync());
        using var undo = await visitor.PostAsync(WebUtility.HtmlDecode(Undo().Match(list).Groups[1].Value));
        Assert.Equal(2, await CountVisibleAsync());
        Assert.True((await FindAsync(hidden.Id)).IsHidden);
    }

    [Fact]
    public async Task The_form_hides_a_product_and_a_form_without_the_switch_keeps_it_hidden()
    {
        var product = await AddAsync("lamp");
        using var visitor = await dashboard.VisitAsync("products.change");
        var path = $"/admin/products/{product.Id}";
        Assert.Contains("In the shop", await visitor.ReadAsync(path), StringComparison.Ordinal);

        Assert.Equal(302, await visitor.PostStatusAsync(path, ("title", _word), ("image", "i"), ("version", "1"), ("visible", "false")));
        Assert.Equal(302, await visitor.PostStatusAsync(path, ("title", $"{_word} lamp"), ("image", "i"), ("version", "2")));

        var page = await visitor.ReadAsync(path);
        Assert.Contains($"by <strong>{visitor.User!.UserName}</strong>", page, StringComparison.Ordinal);
        Assert.Contains("Hidden in the shop", await visitor.ReadAsync(path + "/history"), StringComparison.Ordinal);
        Assert.True((await FindAsync(product.Id)).IsHidden);

        // A selected check box sends both values.
        (string, string)[] form = [("title", _word), ("image", "i"), ("version", "3"), ("visible", "true"), ("visible", "false")];
        Assert.Equal(302, await visitor.PostStatusAsync(path, form));
        Assert.False((await FindAsync(product.Id)).IsHidden);
    }

    [Fact]
    public async Task Lists_find_products_by_state_and_mention_deleted_ones()
    {
        await AddAsync("lamp");
        await AddAsync("mug", isHidden: true);
        var deleted = await AddAsync("cup");
        await dashboard.WithAsync(services =>
            services.GetRequiredService<ProductStore>().DeleteAsync(deleted.Id, null, "anna", CancellationToken.None)
        );
        using var visitor = await dashboard.VisitAsync("products.view");

        async Task<string> TitlesAsync(string filter)
        {
            var page = await visitor.ReadAsync($"/admin/products?q={_word}{filter}");
            return string.Join(' ', Titles().Matches(page).Select(match => match.Groups[1].Value).Order(StringComparer.Ordinal));
        }

        Assert.Equal("lamp mug", await TitlesAsync(""));
        Assert.Equal("lamp", await TitlesAsync("&state=visible"));
        Assert.Equal("mug", await TitlesAsync("&state=hidden"));
        Assert.Equal("cup", await TitlesAsync("&state=deleted"));
        Assert.Contains("1 deleted product matches.", await visitor.ReadAsync($"/admin/products?q={_word}"), StringComparison.Ordinal);
        Assert.Contains("1 deleted product matches.", await visitor.ReadAsync($"/admin/search?q={_word}"), StringComparison.Ordinal);
        var history = await visitor.ReadAsync($"/admin/products/{deleted.Id}/history");
        Assert.Contains("<strong>anna</strong> deleted this product", history, StringComparison.Ordinal);
    }

    private async Task<Product> AddAsync(string title, bool isHidden = false)
    {
        Product? product = null;
        await dashboard.WithAsync(async services =>
            product = await services
                .GetRequiredService<ProductStore>()
                .CreateAsync(new($"{_word} {title}", "i"), 0, "seed", CancellationToken.None, isHidden)
        );
        return product!;
    }

    private Task<int> CountVisibleAsync() =>
        dashboard.QueryAsync(db => db.Products.CountAsync(product => product.Title.Contains(_word) && product.HiddenAt == null));

    private Task<Product> FindAsync(int id) =>
        dashboard.QueryAsync(db => db.Products.AsNoTracking().SingleAsync(product => product.Id == id));

    [GeneratedRegex("action=\"(/admin/products/undo[^\"]*)\"")]
    private static partial Regex Undo();

    [GeneratedRegex("<bdi>w[0-9a-f]{10} ([a-z]+)</bdi></a>")]
    private static partial Regex Titles();
}
