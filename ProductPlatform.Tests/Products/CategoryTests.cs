using System.Text;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.Products;

public sealed class CategoryTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    private readonly string _word = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task The_dashboard_offers_filters_and_counts_categories_that_differ_in_an_accent()
    {
        await AddAsync("Pâtes", "Pâtes", "PÂTES".Normalize(NormalizationForm.FormD), "Pâtés");

        var list = await OpenAsync("/admin/products?category=" + Escape("pâtés"));
        var form = await OpenAsync("/admin/products/add");

        string[] names = [$"Pâtes {_word}", $"Pâtés {_word}"];
        Assert.Equal(names, GetOptions(list, "select[name=category] option"));
        Assert.Equal(names, GetOptions(form, "#categories option"));
        Assert.Equal([names[1]], GetOptions(list, "select[name=category] option[selected]"));
        Assert.Equal("No likes (1)", list.QuerySelector("select[name=likes] option[value='0']")!.TextContent);
        Assert.Equal(3, (await OpenAsync("/admin/products?category=" + Escape("Pâtes"))).QuerySelectorAll("tbody tr").Length);
    }

    [Fact]
    public async Task A_bulk_action_deletes_the_category_that_the_list_showed_and_no_similar_one_when_it_is_repeated()
    {
        await AddAsync("Pâtes", "pâtes", "Pâtés");
        var list = await OpenAsync("/admin/products?category=" + Escape("pates"));
        var filter = list.QuerySelector("#bulk input[name=filter]")!.GetAttribute("value")!;

        for (var attempt = 0; attempt < 2; attempt++)
            await catalogue.SubmitAsync("/admin/products/delete", ("everything", "true"), ("filter", filter), ("sure", "2"));

        var left = await catalogue.Dashboard.QueryAsync(db =>
            db.Products.Where(product => product.Category!.Contains(_word)).ToListAsync()
        );
        Assert.Equal($"Pâtés {_word}", Assert.Single(left).Category);
        Assert.Equal(2, (await OpenAsync("/admin/products?state=deleted&category=" + Escape("PÂTES"))).QuerySelectorAll("tbody tr").Length);
    }

    private string Escape(string category) => Uri.EscapeDataString($"{category} {_word}");

    private async Task AddAsync(params string[] categories)
    {
        foreach (var category in categories)
            await catalogue.AddAsync(("category", $"{category} {_word}"));
    }

    private async Task<IHtmlDocument> OpenAsync(string path) => new HtmlParser().ParseDocument(await catalogue.Staff.ReadAsync(path));

    private List<string> GetOptions(IHtmlDocument page, string selector) =>
        [
            .. page.QuerySelectorAll(selector)
                .Select(option => option.GetAttribute("value")!)
                .Where(name => name.Contains(_word, StringComparison.Ordinal)),
        ];
}
