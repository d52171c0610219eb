using Admin.Data.Products;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests that all searches use the same syntax.</summary>
public sealed class SearchTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Theory]
    [InlineData("/admin/products")]
    [InlineData("/admin/search")]
    public async Task A_search_without_results_shows_products_with_similar_words(string page)
    {
        var word = string.Concat(Guid.NewGuid().ToString("N").Take(12).Select(digit => (char)('g' + digit % 16)));
        using var visitor = await dashboard.VisitAsync("products.view");
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var store = scope.ServiceProvider.GetRequiredService<ProductStore>();
        var product = await store.CreateAsync(new(word, "i"), 0, "seed", CancellationToken.None);

        var found = await visitor.ReadAsync($"{page}?q={word}s");

        Assert.Contains("Similar products", found, StringComparison.Ordinal);
        Assert.Contains($"/admin/products/{product.Id}\"", found, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("red chair", "chair\u3000red", true)]
    [InlineData("red chair", "chair\u00a0red", true)]
    [InlineData("red chair", "\tchair\tred\u200b", true)]
    [InlineData("red chair", "\"red chair\"", true)]
    [InlineData("red chair", "«\u00a0red chair\u00a0»", true)]
    [InlineData("chair, red", "\"red chair\"", false)]
    [InlineData("chair, red", "“red chair”", false)]
    [InlineData("chair, red", "„red chair“", false)]
    [InlineData("chair, red", "'red chair'", false)]
    [InlineData("screen 27\" new", "27\" screen", true)]
    [InlineData("Mu\u0308ller", "Müller", true)]
    [InlineData("Müller", "Mu\u0308ller", true)]
    [InlineData("Йогурт", "И\u0306огурт", true)]
    [InlineData("한국", "\u1112\u1161\u11ab\u1100\u116e\u11a8", true)]
    [InlineData("\u1112\u1161\u11ab\u1100\u116e\u11a8", "한국", true)]
    [InlineData("Việt", "Viê\u0323t", true)]
    public async Task A_search_finds_words_and_phrases(string text, string search, bool isFound)
    {
        var word = "w" + Guid.NewGuid().ToString("N")[..10];
        var user = await dashboard.AddUserAsync(user => (user.Name, user.IsSuperuser) = ($"{word} {text}", true));
        using var visitor = await dashboard.VisitAsync(user);
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var store = scope.ServiceProvider.GetRequiredService<ProductStore>();
        var product = await store.CreateAsync(new($"{word} {text}", "i"), 0, "seed", CancellationToken.None);
        var query = Uri.EscapeDataString($"{word} {search}");

        var pages = new Dictionary<string, string>
        {
            [$"/admin/products?q={query}"] = $"/admin/products/{product.Id}",
            [$"/admin/users?q={query}"] = $"/admin/users/{user.Id}",
            [$"/admin/changes?q={query}"] = $"/admin/products/{product.Id}",
            [$"/admin/search?q={query}"] = $"/admin/products/{product.Id}",
            [$"/api/products?search={query}"] = $"\"id\":{product.Id},",
        };
        foreach (var (address, link) in pages)
            Assert.True(isFound == (await visitor.ReadAsync(address)).Contains(link, StringComparison.Ordinal), address);
    }
}
