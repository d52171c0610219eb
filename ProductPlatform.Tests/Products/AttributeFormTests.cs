using System.Text.Json;
using Admin.Data.Products;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests the dashboard's pages for attributes as a browser without JavaScript uses them.</summary>
public sealed class AttributeFormTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    private const string Overview = "/admin/products/attributes";

    private readonly string _word = DashboardFixture.NewName("fact");

    private Visitor Staff => catalogue.Staff;

    [Fact]
    public async Task A_form_saves_only_its_changed_names_and_asks_about_a_conflict()
    {
        var size = $"{_word} [\"], h-was";
        var sizeInput = $"attribute:{_word}%20%5B%22%5D%2C%20h%2Dwas";
        var product = await catalogue.AddAsync(
            ("new-attribute-1-name", size),
            ("new-attribute-1", "1,5 m"),
            ($"attribute:{_word}", "Teak")
        );
        var address = $"/admin/products/{product.Id}";
        var mine = await PageForm.OpenAsync(Staff, address, ":has([name=title])");
        await mine.With((sizeInput, "2 m")).SendAsync(Staff);

        var wrong = await mine.With(("new-attribute-2-name", "Colour"), ($"attribute:{_word}", new string('x', 101))).SendAsync(Staff);
        Assert.Equal(
            ["A value can have up to 100 characters.", "Enter a value, or clear the name."],
            PageForm.ReadTexts(wrong.Page, ".errors li")
        );

        var conflict = await mine.With((sizeInput, "3 m"), ($"attribute:{_word}", "Oak; Ash")).SendAsync(Staff);
        Assert.Equal(409, conflict.Status);
        var disputed = PageForm.Parse(conflict.Page).QuerySelector("[name=without]")!.GetAttribute("value")!;
        await PageForm.Find(conflict.Page, address, ":has([name=title])")!.With(("without", disputed)).SendAsync(Staff);
        await catalogue.SaveAsync(await catalogue.ReadAsync(product.Id), ("title", "From a form without attributes"));

        var saved = (await catalogue.ReadCopyAsync(product.Id)).Details.Attributes;
        Assert.Equal(
            [$"{_word}=Oak|Ash", $"{size}=2 m"],
            saved.Select(attribute => $"{attribute.Name}={string.Join('|', attribute.Values)}")
        );
        Assert.Contains("Oak; Ash", await ReadAsync($"{address}/history", "ins"));
        Assert.Contains($"{_word}: Teak Oak; Ash", (await ReadAsync($"/admin/changes?product={product.Id}", "td .help")).Select(Flatten));
    }

    [Fact]
    public async Task A_name_keeps_its_place_and_its_filter_through_a_rename_and_its_undo()
    {
        var (first, last) = ($"{_word}a", $"{_word}z");
        await catalogue.AddAsync(($"attribute:{first}", "Teak"), ($"attribute:{last}", "Red; Blue"));
        await catalogue.SubmitAsync($"{Overview}?handler=Move&id={last}&to=0");
        await catalogue.SubmitAsync($"{Overview}?handler=Filter&id={last}&isFilter=true");

        var renamed = await (await PageForm.OpenAsync(Staff, $"/admin/products/attribute?name={last}"))
            .With(("to", _word))
            .FollowAsync(Staff);
        var undone = await PageForm.FindUndo(renamed).FollowAsync(Staff);

        const string firstFilter = ".featured li:first-child:has(.badge) .name a";
        Assert.Equal([_word], PageForm.ReadTexts(renamed, firstFilter));
        Assert.Equal([last], PageForm.ReadTexts(undone, firstFilter));
        Assert.Contains($"filter by {last}: Automatic → turned on", await ReadAsync("/admin/changes", "td"));

        await catalogue.SubmitAsync($"/admin/products/attribute?name={last}&value=", ("remove", "true"));
        var values = await catalogue.SubmitAsync($"/admin/products/attribute?name={last}&value=red", ("remove", "true"));
        Assert.Equal(["Blue"], PageForm.ReadTexts(values, "td.long"));
    }

    [Fact]
    public async Task The_list_its_counts_its_export_and_its_bulk_actions_have_the_same_filter()
    {
        await AddAsync("Chair", "100", "Teak");
        await AddAsync("Desk", "800", "Teak; Oak");
        await AddAsync("Bed", "801", "Oak");
        await AddAsync("Lamp", "50", "Brass");
        var shelf = await AddAsync("Shelf", "300", "Oak", "reserved");
        var filter = $"?attribute={_word}:teak&attribute={_word}:Oak&minPrice=49,50&maxPrice=800&available=true";

        var page = await Staff.ReadAsync("/admin/products" + filter);

        Assert.Equal(["Desk", "Chair"], PageForm.ReadTexts(page, "tbody .main"));
        Assert.Equal(
            ["Brass (1)", "Oak (1)", "Teak (2)"],
            PageForm.ReadTexts(page, $".facets label:has([value^='{_word}:'])").Select(Flatten)
        );
        var withoutTeak = PageForm.Parse(page).QuerySelector(".chosen a")!.GetAttribute("href")!;
        Assert.Equal(["Desk"], await ReadAsync(withoutTeak, "tbody .main"));
        var export = await Staff.Http.GetFromJsonAsync<JsonElement[]>($"/admin/products/export{filter}&format=json");
        Assert.Equal(["Desk", "Chair"], export!.Select(product => product.GetProperty("title").GetString()));
        var saved = await catalogue.SubmitAsync("/admin/lists?handler=Save", ("list", "products"), ("name", _word), ("filter", filter));
        Assert.Equal(["Desk", "Chair"], PageForm.ReadTexts(saved, "tbody .main"));
        var change = await catalogue.SubmitAsync("/admin/products/change", ("everything", "true"), ("filter", filter));
        Assert.Equal(["Change 2 products"], PageForm.ReadTexts(change, "h1"));
        await catalogue.SubmitAsync($"/admin/products/{shelf.Id}/delete", ("version", "1"));
        Assert.Equal(["Shelf"], await ReadAsync($"/admin/products?state=deleted&attribute={_word}:Oak&maxPrice=300", "tbody .main"));
        Assert.Equal(400, await Staff.StatusAsync("/admin/products?attribute=Teak"));
        Assert.Equal(400, await Staff.StatusAsync("/admin/products?minPrice=cheap"));
    }

    private static string Flatten(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private Task<Product> AddAsync(string title, string price, string values, string state = "available") =>
        catalogue.AddAsync(("title", title), ("price", price), ("availability", state), ($"attribute:{_word}", values));

    private async Task<string[]> ReadAsync(string address, string selector) => PageForm.ReadTexts(await Staff.ReadAsync(address), selector);
}
