using System.Text.Json.Nodes;

namespace ProductPlatform.Tests.Products;

public sealed class DescriptionSearchTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    [Fact]
    public async Task The_dashboard_finds_a_word_of_the_current_description_and_the_APIs_do_not()
    {
        var work = await catalogue.AddAsync(("title", "Untitled"), ("description", "Thérèse Beaulieu, 2024"));
        await catalogue.AddAsync(("title", "Untitled"), ("description", "Marc Gagnon, 2023"));

        Assert.Equal([work.Id], await ExportAsync("untitled beaul"));
        Assert.Empty(await ExportAsync("lieu"));
        Assert.Contains("Untitled", await catalogue.Staff.ReadAsync("/admin/search?q=therese"), StringComparison.Ordinal);
        using var api = catalogue.Dashboard.App.NewClient();
        api.DefaultRequestHeaders.Authorization = new(
            "Bearer",
            await catalogue.Dashboard.AddTokenAsync(catalogue.Staff.User!, "products:read")
        );
        Assert.Empty((await api.ExpectAsync(200, "GET", "/api/v2/products?search=beaulieu"))["items"]!.AsArray());

        await catalogue.SaveAsync(work, ("description", "Odile Tremblay"));

        Assert.Empty(await ExportAsync("beaulieu"));
        Assert.Equal([work.Id], await ExportAsync("tremblay"));
    }

    private async Task<List<int>> ExportAsync(string search)
    {
        var file = await catalogue.Staff.Http.GetStringAsync($"/admin/products/export?format=json&q={Uri.EscapeDataString(search)}");
        return [.. JsonNode.Parse(file)!.AsArray().Select(product => (int)product!["id"]!)];
    }
}
