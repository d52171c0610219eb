using Admin.Data.Shop;
using Microsoft.Playwright;
using ProductPlatform.Catalogue;
using ProductPlatform.Tests.Fixtures;
using ProductPlatform.Tests.Fixtures.Browser;
using ProductPlatform.Tests.Pictures;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Shop.Browser;

/// <summary>Tests the dashboard's page "Shop". It has its own database, because there is only one identity.</summary>
public sealed class ShopIdentityTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [SampledTheory]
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
        await tab.Field("Address 1").FillAsync("shop@example.org");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".errors")).ToContainTextAsync(["hard to read", "Enter a complete address"]);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.Field("Address 1").FillAsync("mailto:shop@example.org");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToContainTextAsync("Visitors see it");
        var shop = await ReadAsync();
        Assert.Equal(("Oak & <Ash>", "EUR", "#767676", 60), (shop.Name, shop.Currency, shop.Accent, shop.Logo!.Width));
        Assert.Equal([new("Contact", "mailto:shop@example.org")], shop.FooterLinks);

        await tab.Field("Remove the logo").CheckAsync();
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".shop-logo")).ToHaveCountAsync(0);
        Assert.Null((await ReadAsync()).Logo);
        tab.AssertNoErrors();
    }

    [SampledTheory]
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
        await tab.Field("Price (GBP)").FillAsync("19.9");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator("tbody tr").First.GetByText("£19.90").Filter(new() { Visible = true })).ToHaveCountAsync(1);
    }

    [Fact]
    [Trait("Category", "Long")]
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
    [InlineData("ada|groups.change", 200)]
    [InlineData("ed|products.change", 403)]
    public async Task Only_administrators_open_the_page(string person, int status)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = person });

        Assert.Equal(status, (await tab.Http.GetAsync("/admin/shop")).Status);
    }

    private Task<ShopIdentity> ReadAsync() => dashboard.WithAsync((ShopStore store) => store.ReadAsync(default));
}
