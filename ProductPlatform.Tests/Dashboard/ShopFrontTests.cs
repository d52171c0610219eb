using System.Text.Json;
using Admin.Data.Seeding;
using AngleSharp.Html.Parser;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Dashboard;

/// <summary>Tests the forms for the shop's settings, pages and categories. Each test has an empty shop.</summary>
public sealed class ShopFrontTests : IAsyncLifetime
{
    private readonly DashboardFixture _dashboard = new();
    private Visitor _owner = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        _owner = await _dashboard.VisitAsSuperuserAsync();
    }

    public async Task DisposeAsync()
    {
        _owner.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task A_form_changes_only_the_settings_that_it_has()
    {
        await SaveAsync("/admin/shop/region", ("language", "de"), ("country", "DE"), ("currency", "EUR"));
        await SaveAsync(
            "/admin/shop",
            ("name", "Tonwerk"),
            ("showsName", "false"),
            ("links[1].text", "Telefon"),
            ("links[1].address", "030 23125000")
        );
        await SaveAsync("/admin/front", ("openingText", "Ton.\r\nFeuer."), ("announcement", "Markt"), ("tagline", "Steinzeug"));
        await SaveAsync("/admin/front", ("announcement", " "));
        foreach (var wrong in new[] { ("country", "ZZ"), ("language", "xx"), ("name", ""), ("announcement", new string('a', 201)) })
            Assert.Equal(200, await _owner.PostStatusAsync("/admin/shop", wrong));

        var expected = new ShopIdentity("Tonwerk", "EUR")
        {
            Language = "de",
            Country = "DE",
            HidesName = true,
            FooterLinks = [new("Telefon", "tel:+493023125000")],
            OpeningText = "Ton.\nFeuer.",
            Tagline = "Steinzeug",
        };
        var stored = await _dashboard.QueryAsync(db => StoredShop.ReadAsync(db, default));
        Assert.Equal(JsonSerializer.Serialize(expected), JsonSerializer.Serialize(stored.Identity));
    }

    [Fact]
    public async Task The_first_question_precedes_the_first_price_and_never_proposes_another_currency_for_existing_ones()
    {
        _owner.Http.DefaultRequestHeaders.Add("Accept-Language", "en-IE");
        foreach (var path in (string[])["", "/products", "/products/add", "/products/photos", "/products/import"])
            Assert.Equal(["English", "Ireland", "Euro (€)", "UTC"], await ReadAsync("/admin" + path, ".question [selected]"));

        await AddProductAsync(("price", "28"));

        Assert.Empty(await ReadAsync("/admin/products/add", ".question"));
        Assert.Equal(["English", "Ireland", "US Dollar ($)", "UTC"], await ReadAsync("/admin/shop/region", "[selected]"));
    }

    [Fact]
    public async Task The_country_completes_the_link_of_a_product()
    {
        await SaveAsync("/admin/shop/region", ("country", "GB"));

        await AddProductAsync(("link", "020 7946 0000"));

        Assert.Equal("tel:+442079460000", (await _dashboard.QueryAsync(db => db.Products.SingleAsync())).Content.Details.Link);
    }

    [Fact]
    public async Task A_renamed_category_keeps_its_place_and_a_new_one_comes_last()
    {
        const string path = "/admin/front/categories";
        foreach (var name in (string[])["Bowls", "Jugs", "Vases"])
            await AddProductAsync(("category", name));

        await SaveAsync(path + "?handler=Move&id=Vases&to=0");
        await SaveAsync("/admin/products/category", ("category", "Vases"), ("name", "Urns"));
        await AddProductAsync(("category", "Ashtrays"));

        Assert.Equal(["Urns", "Bowls", "Jugs", "Ashtrays"], await ReadAsync(path, "li .name"));
        await SaveAsync(path + "?handler=Reset");
        Assert.Equal(["Ashtrays", "Bowls", "Jugs", "Urns"], await ReadAsync(path, "li .name"));
    }

    [Fact]
    public async Task A_deleted_page_returns_once_and_only_while_its_address_is_free()
    {
        await SaveAsync("/admin/pages/edit", ("title", "Terms"), ("text", "Pay first"), ("footerOnly", "true"));
        await SaveAsync("/admin/pages/edit", ("id", "1"), ("version", "1"), ("title", "Legal"), ("text", "Pay later"));
        await SaveAsync("/admin/pages/edit", ("id", "1"), ("version", "2"), ("then", "delete"));
        await SaveAsync("/admin/pages/edit", ("title", "Legal"), ("text", "New"));
        var restore = $"/admin/pages?handler=Restore&id={(await _dashboard.QueryAsync(db => db.DeletedPages.SingleAsync())).Id}";

        await SaveAsync(restore);
        Assert.Equal(["Another page has its address now. Change that address first."], await ReadAsync("/admin/pages", ".warning p"));
        await SaveAsync("/admin/pages/edit", ("id", "1"), ("version", "4"), ("title", "Other"), ("text", "New"));
        await SaveAsync(restore);
        await SaveAsync(restore);
        await SaveAsync("/admin/pages?handler=Move&id=2&to=0");

        Assert.Equal(["Legal", "Other"], await ReadAsync("/admin/pages", "td .main"));
        var page = await _dashboard.QueryAsync(db => db.Pages.SingleAsync(found => found.Slug == "legal"));
        Assert.Equal(("Pay later", true, "terms"), (page.Text, page.IsFooterOnly, page.FormerSlugsText));
    }

    [Fact]
    public async Task The_first_level_has_findings_and_no_action_that_would_change_nothing()
    {
        await _dashboard.WithAsync(services => services.GetRequiredService<DemoData>().AddMissingAsync(default));
        await SaveAsync("/admin/shop", ("countsVisits", "true"));

        Assert.NotEmpty(await ReadAsync("/admin", ".findings li"));
        Assert.Empty((await ReadAsync("/admin", ".side .word")).Intersect(["Roles", "API tokens"]));
        Assert.Equal(["Roles", "API tokens", "Add user"], await ReadAsync("/admin/users", ".tools a"));
        Assert.Equal(
            ["Share selected…", "Feature", "Mark as reserved", "Mark as available", "Hide in shop", "Delete selected…"],
            await ReadAsync("/admin/products?state=sold-out", "#bulk .drop button")
        );
    }

    private Task AddProductAsync((string, string) field) =>
        SaveAsync("/admin/products/add", ("title", "Vase"), ("image", "/pictures/mug.svg"), field);

    private async Task SaveAsync(string path, params (string, string)[] fields) =>
        Assert.Equal(302, await _owner.PostStatusAsync(path, fields));

    private async Task<string[]> ReadAsync(string path, string selector)
    {
        var page = await new HtmlParser().ParseDocumentAsync(await _owner.ReadAsync(path));
        return [.. page.QuerySelectorAll(selector).Select(element => element.TextContent)];
    }
}
