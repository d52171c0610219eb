using Admin.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests that Admin.Api shows changes that its version doesn't count.</summary>
public sealed class SqlChangeTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private const string List = "/api/products";
    private const string Search = "/api/products?search=samovar";

    [Fact]
    public async Task Titles_and_likes_that_were_changed_with_SQL_reach_lists_and_searches()
    {
        var id = await admin.CreateProductAsync("Kettle");
        await admin.Http.GetStringAsync(List);
        Assert.Equal("[]", await admin.Http.GetStringAsync(Search));
        await using var scope = admin.App.Services.CreateAsyncScope();
        var database = scope.ServiceProvider.GetRequiredService<AdminDbContext>().Database;

        await database.ExecuteSqlAsync($"UPDATE product SET title = 'Brass samovar' WHERE id = {id}");
        await WaitForTextAsync(Search, "Brass samovar");
        await WaitForTextAsync(List, "Brass samovar");

        await database.ExecuteSqlAsync($"UPDATE product SET likes = 4711 WHERE id = {id}");
        await WaitForTextAsync(List, "\"likes\":4711");
    }

    private Task<string> WaitForTextAsync(string path, string text) =>
        Eventually.GetAsync(() => admin.Http.GetStringAsync(path), body => body.Contains(text, StringComparison.Ordinal));
}
