using Admin.Data.Products;
using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

public sealed class ProductFormTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_message_after_adding_a_product_links_to_it(bool script)
    {
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        var title = BrowserFixture.Word();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", $"  {title} ");
        await tab.Page.FillAsync("[name=image]", "/pictures/lamp.svg");
        await tab.Page.GetByText("More options").ClickAsync();
        await tab.Page.GetByText("Technical details").ClickAsync();
        await tab.Page.FillAsync("[name=likes]", "7");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The product {title} was added.");
        await tab.Message.GetByRole(AriaRole.Link).ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync(title);
        await Expect(tab.Page.Locator(".facts strong")).ToHaveTextAsync("7");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Invalid_values_are_reported_in_the_form()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=title]", new string('t', 201));
        await tab.Page.GetByText("More options").ClickAsync();
        await tab.Page.GetByText("Technical details").ClickAsync();
        await tab.Page.FillAsync("[name=likes]", "-1");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".field .errors"))
            .ToHaveTextAsync(["Title is too long: 201 of 200 characters.", "Initial likes cannot be less than 0.", "Picture is missing."]);
        await Expect(tab.Page.Locator("[name=title]")).ToHaveValueAsync(new string('t', 201));
    }

    [Fact]
    public async Task Save_returns_to_the_list_and_a_shortcut_stays_on_the_page()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        var form = $"/admin/products/{product.Id}";
        await tab.GoAsync(form);
        foreach (var (title, address) in new[] { ("new", form), ("newer", "/admin/products") })
        {
            await tab.Page.FillAsync("[name=title]", $"{product.Title} {title}");
            if (address == form)
                await tab.Page.Keyboard.PressAsync("Control+s");
            else
                await tab.Button("Save").ClickAsync();
            await Expect(tab.Message).ToHaveTextAsync($"The product {product.Title} {title} was changed.");
            Assert.Equal(address, new Uri(tab.Page.Url).AbsolutePath);
        }
    }

    [Fact]
    public async Task A_change_is_recorded_with_the_name_of_the_user()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("[name=title]", product.Title + " new");
        await tab.Button("Save").ClickAsync();
        await tab.GoAsync($"/admin/products/{product.Id}/history");

        var newest = tab.Page.Locator(".history > li").First;
        await Expect(newest).ToContainTextAsync("grace");
        await Expect(newest.Locator("del")).ToHaveTextAsync(product.Title);
        await Expect(newest.Locator("ins")).ToHaveTextAsync(product.Title + " new");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_conflict_shows_who_changed_the_product_and_saving_requires_confirmation(bool script)
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products/{product.Id}");
        await dashboard.ChangeAsync(product, product.Title + " theirs", "barbara");
        await tab.Page.FillAsync("[name=title]", product.Title + " mine");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".conflict")).ToContainTextAsync("barbara changed it");
        await Expect(tab.Page.Locator(".conflict .differs td")).ToHaveTextAsync([product.Title + " theirs", product.Title + " mine"]);
        Assert.Equal(product.Title + " theirs", (await dashboard.FindAsync(product.Id))!.Title);
        await tab.Button("Save mine over theirs").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("was changed");
        Assert.Equal(product.Title + " mine", (await dashboard.FindAsync(product.Id))!.Title);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_product_is_deleted_at_once_and_can_be_restored(bool script)
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word(), likes: 1234);
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Button("Delete").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync($"The product {product.Title} was deleted.");
        Assert.Null(await dashboard.FindAsync(product.Id));

        await tab.Button("Undo").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {product.Title} was restored.");
        var back = await dashboard.FindAsync(product.Id);
        Assert.Equal((product.Title, 1234UL, product.Version + 2), (back!.Title, back.Likes, back.Version));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_product_can_be_restored_to_an_earlier_version()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await dashboard.ChangeAsync(product, product.Title + " worse", "barbara");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}/history");
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Revert to this: version 1," }).ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"{product.Title} was restored to version 1.");
        Assert.Equal(
            (product.Title, 3L),
            ((await dashboard.FindAsync(product.Id))!.Title, (await dashboard.FindAsync(product.Id))!.Version)
        );
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Reverting_a_sold_product_asks_first_and_keeps_it_sold(bool script)
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        var sold = new ProductUpdate(
            content =>
                content with
                {
                    Title = "Sold",
                    Display = new() { SoldOut = true },
                },
            "barbara"
        );
        await dashboard.WithAsync((ProductStore store) => store.UpdateAsync(product.Id, sold, null, default));
        await using var tab = await dashboard.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/admin/products/{product.Id}/history");
        await tab.Page.GetByRole(AriaRole.Button, new() { Name = "Revert to this: version 1," }).ClickAsync();

        await Expect(tab.Page.GetByRole(AriaRole.Checkbox, new() { Name = "Availability" })).Not.ToBeCheckedAsync();
        if (script)
            await tab.AssertAccessibleAsync();
        await tab.Button("Revert the ticked fields").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync($"The product {product.Title} was changed.");
        Assert.True((await dashboard.FindAsync(product.Id))!.SoldOut);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_user_with_only_the_view_permission_sees_text_instead_of_a_form()
    {
        var product = await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Person = "vera|products.view" });
        await tab.GoAsync($"/admin/products/{product.Id}?list=%3Fq%3D{product.Title}");

        await Expect(tab.Page.Locator(".plain")).ToHaveTextAsync([product.Title]);
        await Expect(tab.Page.Locator("main input:not([type=hidden])")).ToHaveCountAsync(0);
        await Expect(tab.Button("Save")).ToHaveCountAsync(0);
        await Expect(tab.Button("Delete")).ToHaveCountAsync(0);
        await tab.AssertAccessibleAsync();
        await tab.Link("Close").ClickAsync();
        Assert.EndsWith($"/admin/products?q={product.Title}", tab.Page.Url, StringComparison.Ordinal);
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData("javascript:alert(1)")]
    [InlineData("data:image/svg+xml,<svg/>")]
    [InlineData("\"><script>alert(1)</script>")]
    public async Task Text_that_is_not_a_picture_URL_is_not_loaded(string image)
    {
        var product = await dashboard.AddAsync($"{BrowserFixture.Word()} <img src=x onerror=alert(1)> \"'&", image);
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");

        await Expect(tab.Heading).ToHaveTextAsync(product.Title);
        // The list of uploaded pictures has those of other tests.
        await Expect(tab.Page.Locator("main img:not(.existing img)")).ToHaveCountAsync(0);
        await Expect(tab.Page.Locator("[name=image]")).ToHaveValueAsync(image);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_preview_of_the_picture_is_updated_while_typing()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("[name=image]", "/pictures/lamp.svg");
        await Expect(tab.Page.Locator(".picture.large img")).ToHaveAttributeAsync("src", "/pictures/lamp.svg");
        await tab.Page.FillAsync("[name=image]", "javascript:alert(1)");
        await Expect(tab.Page.Locator(".picture.large")).ToHaveClassAsync(new System.Text.RegularExpressions.Regex("missing"));
        await Expect(tab.Page.Locator(".picture.large img")).ToHaveCountAsync(0);
    }
}
