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

    private static readonly (string, string) FrequentReloads = ("Cache:ReloadInterval", "00:00:01");

    [Fact]
    public async Task Titles_and_likes_that_were_changed_with_SQL_reach_lists_and_searches()
    {
        var id = await admin.CreateProductAsync("Kettle");
        await using var app = admin.Start(FrequentReloads);
        using var http = app.NewClient();
        await http.GetStringAsync(List);
        Assert.Equal("[]", await http.GetStringAsync(Search));

        await ExecuteAsync($"UPDATE product SET title = 'Brass samovar' WHERE id = {id}");
        await WaitForTextAsync(http, Search, "Brass samovar");
        await WaitForTextAsync(http, List, "Brass samovar");

        await ExecuteAsync($"UPDATE product SET likes = 4711 WHERE id = {id}");
        await WaitForTextAsync(http, List, "\"likes\":4711");
    }

    [Fact]
    public async Task A_reload_changes_the_entity_tag_only_while_the_list_differs()
    {
        var id = await admin.CreateProductAsync("Jug");
        await using var app = admin.Start(FrequentReloads);
        using var http = app.NewClient();
        var original = await ReadTagAsync(http);

        await ExecuteAsync($"UPDATE product SET title = 'Carafe' WHERE id = {id}");
        await Eventually.GetAsync(() => ReadTagAsync(http), tag => tag != original);

        await ExecuteAsync($"UPDATE product SET title = 'Jug' WHERE id = {id}");
        await Eventually.GetAsync(() => ReadTagAsync(http), tag => tag == original);
    }

    private static async Task<string> ReadTagAsync(HttpClient http)
    {
        using var response = await http.GetAsync(List);
        return response.Headers.ETag!.Tag;
    }

    private static Task<string> WaitForTextAsync(HttpClient http, string path, string text) =>
        Eventually.GetAsync(() => http.GetStringAsync(path), body => body.Contains(text, StringComparison.Ordinal));

    private async Task ExecuteAsync(FormattableString statement)
    {
        await using var scope = admin.App.Services.CreateAsyncScope();
        await scope.ServiceProvider.GetRequiredService<AdminDbContext>().Database.ExecuteSqlAsync(statement);
    }
}
