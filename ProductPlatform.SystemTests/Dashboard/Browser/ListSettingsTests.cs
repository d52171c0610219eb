using Admin.Data.Products;
using Microsoft.Extensions.DependencyInjection;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Dashboard.Browser;

public sealed class ListSettingsTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_filter_is_saved_opened_renamed_and_deleted(bool script)
    {
        await AddAsync($"{_word} one", likes: 5);
        await AddAsync($"{_word} two", likes: 50);
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "products.view"), script);
        await tab.GoAsync($"/admin/products?q={_word}&likes=10-99&sort=-likes");
        await tab.Page.Locator(".saved summary").ClickAsync();
        await tab.Field("Name of this filter").FillAsync("Well liked");
        await tab.Page.Locator(".saved").GetByText("Save", new() { Exact = true }).ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("The filter Well liked was saved.");
        await Expect(tab.Page.Locator(".saved [aria-current]")).ToHaveTextAsync("Well liked");
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{_word} two"]);

        await tab.GoAsync("/admin/products");
        await tab.Link("Well liked").ClickAsync();
        await Expect(tab.Page.Locator("tbody .main")).ToHaveTextAsync([$"{_word} two"]);
        await tab.Link("Manage").ClickAsync();
        await tab.Field("New name of Well liked").FillAsync("Favourites");
        await tab.Button("Rename Well liked").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("The filter is now Favourites.");
        if (script)
            await tab.AssertAccessibleAsync();
        await tab.Button("Delete Favourites").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync("The filter was deleted.");
        await Expect(tab.Page.Locator("main")).ToContainTextAsync("No saved filters yet");
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_name_field_has_the_focus_after_opening_the_menu()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "products.view"));
        await tab.GoAsync($"/admin/products?q={_word}");
        await tab.Page.GetByText("More filters").ClickAsync();
        await tab.Page.Locator(".saved summary").ClickAsync();
        await Expect(tab.Field("Name of this filter")).ToBeFocusedAsync();
        await tab.Page.Keyboard.TypeAsync("Oak things");

        await Expect(tab.Field("Name of this filter")).ToHaveValueAsync("Oak things");
        // Shortcuts with a single key don't work while a menu is open.
        await tab.Page.Keyboard.PressAsync("Escape");
        await tab.Page.Locator(".top summary").ClickAsync();
        await tab.Page.Keyboard.PressAsync("g");
        await Expect(tab.Heading).ToHaveTextAsync("Products");
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData("/admin/users?kind=staff", "/admin/users")]
    [InlineData("/admin/changes?kind=Users", "/admin/changes")]
    public async Task The_lists_of_users_and_changes_have_saved_filters(string filter, string list)
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "users.view"));
        await tab.GoAsync(filter);
        await tab.Page.Locator(".saved summary").ClickAsync();
        await tab.Field("Name of this filter").FillAsync("Mine");
        await tab.Button("Save").ClickAsync();
        await tab.GoAsync(list);
        await tab.Link("Mine").ClickAsync();

        Assert.EndsWith(filter, tab.Page.Url, StringComparison.Ordinal);
        await tab.AssertAccessibleAsync();
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Saved_filters_fit_a_small_phone()
    {
        await using var tab = await accounts.OpenAsync(await accounts.Dashboard.AddUserAsync(null, "products.view"));
        await tab.Page.SetViewportSizeAsync(320, 700);
        await tab.GoAsync($"/admin/products?q={_word}&likes=10-99");
        await tab.Page.Locator(".saved summary").ClickAsync();
        await tab.Field("Name of this filter").FillAsync(string.Concat(Enumerable.Repeat("Very long name ", 5)).Trim());
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".saved [aria-current]")).ToBeVisibleAsync();

        foreach (var address in new[] { $"/admin/products?q={_word}&sort=title", "/admin/lists" })
        {
            await tab.GoAsync(address);
            foreach (var menu in await tab.Page.Locator("main summary:visible").AllAsync())
                await menu.ClickAsync();
            Assert.InRange(await tab.Page.EvaluateAsync<int>("document.documentElement.scrollWidth"), 0, 320);
        }
    }

    private Task AddAsync(string title, ulong likes) =>
        accounts.Dashboard.WithAsync(services =>
            services.GetRequiredService<ProductStore>().CreateAsync(new(title, "/pictures/mug.svg"), likes, "seed", CancellationToken.None)
        );
}
