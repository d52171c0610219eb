using Admin.Data.Shop;
using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Shop.Browser;

/// <summary>Tests the dashboard's page "Shop settings". It has its own database, because there is only one identity.</summary>
public sealed class ShopIdentityTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData(false, 1280)]
    [InlineData(true, 390)]
    public async Task Errors_keep_the_uploaded_logo_and_offer_a_readable_color(bool dark, int width)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Dark = dark, Width = width });
        await tab.GoAsync("/admin/shop");
        await tab.Page.FillAsync("#id_name", "Oak & <Ash>");
        await tab.Page.SetInputFilesAsync(
            "#id_file",
            new FilePayload
            {
                Name = "logo.png",
                MimeType = "image/png",
                Buffer = TestPictures.Png(60, 30, width),
            }
        );
        await tab.Field("Accent colour").FillAsync("#ffffff");
        await tab.Field("Currency").SelectOptionAsync("EUR");
        await tab.Field("Text 1").FillAsync("Contact");
        await tab.Field("Address 1").FillAsync("write to us");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".errors")).ToContainTextAsync(["hard to read", "Enter a complete address"]);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.Field("Address 1").FillAsync("werkstatt@weiß-keramik.example");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("Visitors see it");
        var shop = await ReadAsync();
        Assert.Equal(("Oak & <Ash>", "EUR", "#767676", 60), (shop.Name, shop.Currency, shop.Accent, shop.Logo!.Width));
        Assert.Equal([new("Contact", "mailto:werkstatt@weiß-keramik.example")], shop.FooterLinks);

        await tab.Field("Remove the logo").CheckAsync();
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".shop-logo")).ToHaveCountAsync(0);
        Assert.Null((await ReadAsync()).Logo);
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(1280)]
    [InlineData(390)]
    public async Task The_form_and_the_list_of_products_show_the_currency(int width)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = width });
        await tab.GoAsync("/admin/shop");
        await tab.Field("Currency").SelectOptionAsync("GBP");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("Visitors see it");

        await tab.GoAsync($"/admin/products/{(await dashboard.AddAsync("Mug")).Id}");
        await tab.Page.GetByLabel("Price (GBP)", new() { Exact = true }).FillAsync("19.9");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator("tbody tr").First.GetByText("£19.90").Filter(new() { Visible = true })).ToHaveCountAsync(1);
    }

    [Fact]
    public async Task The_change_of_another_user_is_replaced_only_after_a_warning()
    {
        await using var first = await dashboard.OpenAsync();
        await using var second = await dashboard.OpenAsync(new TabOptions { Script = false });
        await first.GoAsync("/admin/shop");
        await second.GoAsync("/admin/shop");
        await first.Field("Tagline").FillAsync("First");
        await first.Button("Save").ClickAsync();
        await Expect(first.Message).ToContainTextAsync("Visitors see it");

        await second.Field("Tagline").FillAsync("Second");
        await second.Button("Save").ClickAsync();
        await Expect(second.Message).ToContainTextAsync("Save again");
        Assert.Equal("First", (await ReadAsync()).Tagline);

        await second.Button("Save").ClickAsync();
        await Expect(second.Message).ToContainTextAsync("Visitors see it");
        Assert.Equal("Second", (await ReadAsync()).Tagline);
    }

    [Theory]
    [InlineData("ada|shop.change", 200)]
    [InlineData("ed|products.change", 403)]
    public async Task Only_administrators_open_the_page(string person, int status)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = person });

        Assert.Equal(status, (await tab.Http.GetAsync("/admin/shop")).Status);
    }

    [Fact]
    public async Task A_form_without_the_newer_fields_keeps_them_and_the_dashboard_names_the_shop()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/shop");
        await Expect(tab.Page.Locator("option[value=GBP]")).ToHaveTextAsync("British Pound (£)");
        await tab.Page.FillAsync("#id_name", "Oak");
        await tab.Field("Show the name beside the logo").UncheckAsync();
        await tab.Field("Default link").FillAsync("werkstatt@weiß-keramik.example?subject={title}");
        await tab.Field("Shape of pictures").SelectOptionAsync("portrait");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".brand")).ToHaveTextAsync("Oak admin");

        await tab.GoAsync("/admin/shop");
        await tab
            .Page.Locator("#id_showsName, #id_defaultLink, #id_tileShape, [name$=-was]")
            .EvaluateAllAsync<object>("all => all.forEach(one => one.remove())");
        await tab.Page.FillAsync("#id_name", "Ash");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page).ToHaveTitleAsync("Shop settings · Ash admin");
        var shop = await ReadAsync();
        Assert.Equal(
            (true, "portrait", "mailto:werkstatt@weiß-keramik.example?subject={title}"),
            (shop.HidesName, shop.TileShape, shop.DefaultLink)
        );
    }

    [Fact]
    public async Task An_SVG_logo_is_refused_with_the_format_to_use()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/shop");
        await tab.Page.SetInputFilesAsync(
            "#id_file",
            new FilePayload
            {
                Name = "logo.svg",
                MimeType = "image/svg+xml",
                Buffer = "<svg/>"u8.ToArray(),
            }
        );
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".errors")).ToHaveTextAsync("SVG isn’t supported. Use PNG.");
    }

    private Task<ShopIdentity> ReadAsync() => dashboard.WithAsync((ShopStore store) => store.ReadAsync(default));
}
