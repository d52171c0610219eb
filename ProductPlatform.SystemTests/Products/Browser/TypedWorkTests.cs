using Admin.Data.Shop;
using Microsoft.Playwright;
using ProductPlatform.TestEnvironment;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Products.Browser;

/// <summary>Tests the drafts of forms that were never sent.</summary>
public sealed class TypedWorkTests(BrowserFixture dashboard) : IClassFixture<BrowserFixture>
{
    private readonly string _word = BrowserFixture.Word();

    [Theory]
    [InlineData("/admin/products/add", "[name=description]")]
    [InlineData("/admin/products/{product}", "#id_title")]
    [InlineData("/admin/products/edit", "tbody tr:first-child [name^=title-]:visible")]
    [InlineData("/admin/pages/edit", "#id_text")]
    [InlineData("/admin/shop", "#id_tagline")]
    [InlineData("/admin/front", "[name=announcement]")]
    public async Task Typed_text_survives_a_reload_Back_and_a_closed_tab_until_it_is_discarded(string path, string field)
    {
        await dashboard.AddAsync(BrowserFixture.Word());
        await using var tab = await dashboard.OpenAsync(new TabOptions { Width = 390 });
        await tab.GoAsync(await dashboard.FillAsync(path));
        var (address, saved) = (tab.Page.Url, await tab.Page.InputValueAsync(field));
        await tab.Page.FillAsync(field, _word);

        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator(field)).ToHaveValueAsync(_word);
        await tab.AssertAccessibleAsync();
        await tab.AssertFitsAsync();
        await tab.GoAsync("/admin");
        await tab.Page.GoBackWhenLoadedAsync();
        await Expect(tab.Page.Locator(field)).ToHaveValueAsync(_word);
        tab.AssertNoErrors();

        await tab.Page.CloseAsync();
        var other = await OpenBesideAsync(tab, address);
        await Expect(other.Locator(field)).ToHaveValueAsync(_word);
        await other.GetByText("Discard 1 change").ClickAsync();
        await other.Locator(".draft").GetByText("Undo").ClickAsync();
        await other.ReloadWhenLoadedAsync();
        await Expect(other.Locator(field)).ToHaveValueAsync(_word);
        await other.GetByText("Discard 1 change").ClickAsync();
        await Expect(other.Locator(field)).ToHaveValueAsync(saved);
        await other.ReloadWhenLoadedAsync();
        await Expect(other.Locator(".draft")).ToHaveCountAsync(0);
    }

    [Fact]
    public async Task A_tab_asks_before_leaving_after_another_has_discarded_its_draft()
    {
        var product = await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("#id_title", _word);
        Assert.False(await AsksBeforeLeavingAsync(tab.Page));

        var other = await OpenBesideAsync(tab, tab.Page.Url);
        await other.GetByText("Discard 1 change").ClickAsync();

        await Eventually.IsTrueAsync(() => AsksBeforeLeavingAsync(tab.Page), "the first tab asks");
        Assert.False(await AsksBeforeLeavingAsync(other));
        await tab.Page.FillAsync("[name=description]", "Blue");
        Assert.False(await AsksBeforeLeavingAsync(tab.Page));
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync(_word);
    }

    [Fact]
    public async Task A_typed_name_of_a_category_is_not_dropped_without_a_question()
    {
        var product = await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("[name=category]", _word);
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("was changed");
        await tab.GoAsync($"/admin/products/category?category={_word}");
        Assert.False(await AsksBeforeLeavingAsync(tab.Page));

        await tab.Field("New name").FillAsync("Cups");

        Assert.True(await AsksBeforeLeavingAsync(tab.Page));
    }

    [Fact]
    public async Task A_draft_belongs_to_one_user_and_one_object_and_outlasts_the_saving_of_another()
    {
        var (mug, jug) = (await dashboard.AddAsync("Mug"), await dashboard.AddAsync("Jug"));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{mug.Id}");
        await tab.Page.FillAsync("#id_title", _word);
        await tab.GoAsync($"/admin/products/{jug.Id}");
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("Jug");
        await tab.Page.FillAsync("#id_title", "Pitcher");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToContainTextAsync("was changed");

        await SignInAsync(tab, "ada|*");
        await tab.GoAsync($"/admin/products/{mug.Id}");
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("Mug");
        await SignInAsync(tab, TestSignIn.Superuser);
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync(_word);
        var stored = await tab.Page.EvaluateAsync<string>("JSON.stringify(localStorage)");
        Assert.DoesNotMatch("Pitcher|Token|action", stored);
    }

    [Fact]
    public async Task A_colleagues_change_of_another_field_stays()
    {
        var product = await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("[name=description]", _word);
        await dashboard.ChangeAsync(product, "Beaker", "ada");

        await tab.Page.ReloadWhenLoadedAsync();
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("The product Beaker was changed.");
        Assert.Equal(_word, (await dashboard.FindAsync(product.Id))!.Content.Details.Description);
    }

    [Fact]
    public async Task A_colleagues_change_of_the_same_field_leads_to_the_conflict_page()
    {
        var product = await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("#id_title", _word);
        await dashboard.ChangeAsync(product, "Beaker", "ada");

        await tab.Page.ReloadWhenLoadedAsync();
        await tab.Page.FillAsync("[name=description]", "Blue");
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Message).ToContainTextAsync("was saved with another value meanwhile");
        await tab.Button("Save").ClickAsync();
        await tab.Link("Take theirs").ClickAsync();

        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("Beaker");
        await Expect(tab.Message).ToHaveTextAsync("Your changes were discarded: Title, Description");
    }

    [Fact]
    public async Task Leaving_a_conflict_does_not_settle_it_and_the_other_changes_can_be_saved_alone()
    {
        var product = await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync($"/admin/products/{product.Id}");
        await tab.Page.FillAsync("#id_title", _word);
        await dashboard.ChangeAsync(product, "Beaker", "ada");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Page.Locator(".conflict")).ToBeVisibleAsync();
        await tab.WaitForLoadAsync();

        await tab.GoAsync("/admin");
        await tab.GoAsync($"/admin/products/{product.Id}");
        await Expect(tab.Message).ToContainTextAsync("was saved with another value meanwhile");
        await tab.Page.FillAsync("[name=description]", "Blue");
        await tab.Button("Save").ClickAsync();
        await tab.Button("Save only my other changes").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("The product Beaker was changed.");
        Assert.Equal("Blue", (await dashboard.FindAsync(product.Id))!.Description);
    }

    [Fact]
    public async Task Quick_edit_keeps_each_row_with_its_version_in_any_list()
    {
        var (mug, jug) = (await dashboard.AddAsync($"{_word} mug"), await dashboard.AddAsync($"{_word} jug"));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/edit");
        await tab.Page.FillAsync($"[name=title-{mug.Id}]", $"{_word} cup");
        await tab.Page.FillAsync($"[name=title-{jug.Id}]", $"{_word} pitcher");
        await dashboard.ChangeAsync(mug, $"{_word} beaker", "ada");

        await tab.GoAsync($"/admin/products/edit?q={_word}");
        await tab.Button("Save changes").ClickAsync();

        await Expect(tab.Page.Locator("tr.wrong")).ToContainTextAsync($"As ada saved it: {_word} beaker.");
        Assert.Equal($"{_word} pitcher", (await dashboard.FindAsync(jug.Id))!.Title);
        await tab.GoAsync("/admin/products/edit");
        await Expect(tab.Page.Locator($"[name=title-{mug.Id}]")).ToHaveValueAsync($"{_word} cup");
    }

    [Fact]
    public async Task A_previewed_page_keeps_its_draft_and_no_other_page_gets_it()
    {
        foreach (var slug in (string[])["about", "terms"])
            await dashboard.WithAsync((PageStore store) => store.SaveAsync(null, 0, new(slug, slug, "Text"), _ => { }, default));
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/pages/edit?id=1");
        await tab.Page.FillAsync("#id_text", _word);
        await tab.Button("Preview").ClickAsync();
        await Expect(tab.Page.Locator("#preview")).ToContainTextAsync(_word);
        await tab.WaitForLoadAsync();
        await tab.Page.FillAsync("#id_title", "About us");
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("About us");

        await tab.GoAsync("/admin/pages/edit?id=2");
        await Expect(tab.Page.Locator("#id_text")).ToHaveValueAsync("Text");
        await tab.GoAsync("/admin/pages/edit?id=1");
        await Expect(tab.Page.Locator("#id_text")).ToHaveValueAsync(_word);
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("About us");
    }

    [Fact]
    public async Task Two_tabs_keep_their_own_new_products()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("#id_title", "First");
        var other = await OpenBesideAsync(tab, "/admin/products/add");
        await other.FillAsync("#id_title", "Second");
        await tab.Page.WaitForFunctionAsync("() => JSON.stringify(localStorage).match(/First|Second/g).length === 2");

        await tab.Page.ReloadWhenLoadedAsync();
        await other.ReloadWhenLoadedAsync();

        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("First");
        await Expect(other.Locator("#id_title")).ToHaveValueAsync("Second");
    }

    [Fact]
    public async Task A_new_product_whose_answer_was_lost_is_added_once()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("#id_title", _word);
        await tab.Page.FillAsync("[name=image]", "/pictures/lamp.svg");
        await LostAnswers.PressAsync(tab.Page, tab.Button("Save"));
        await tab.GoAsync("/admin/products/add");
        await Expect(tab.Message).ToHaveTextAsync($"Already added: {_word}");

        await tab.Page.FillAsync("#id_title", $"{_word} too");
        await tab.Button("Save").ClickAsync();

        await Expect(tab.Page.Locator(".flash.error")).ToContainTextAsync("Nothing was added");
        await tab.WaitForLoadAsync();
        await tab.AssertAccessibleAsync();
        Assert.Equal(1, await dashboard.CountAsync(_word));
        await tab.GoAsync("/admin/products/add");
        await Expect(tab.Message).ToContainTextAsync("Your other changes aren’t saved.");
        await tab.Button("Add as new").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {_word} too was added.");
        await tab.GoAsync("/admin/products/add");
        await Expect(tab.Page.Locator("#id_title")).ToHaveValueAsync("");
    }

    [Fact]
    public async Task A_draft_expires_after_a_week()
    {
        await using var tab = await dashboard.OpenAsync();
        await tab.GoAsync("/admin/products/add");
        await tab.Page.FillAsync("#id_title", _word);
        await tab.AddInitScriptAsync("const now = Date.now; Date.now = () => now() + 7 * 24 * 3600 * 1000");

        await tab.GoAsync("/admin");

        Assert.DoesNotContain(_word, await tab.Page.EvaluateAsync<string>("JSON.stringify(localStorage)"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Storage.prototype.setItem = () => { throw new DOMException('', 'QuotaExceededError'); }")]
    [InlineData(
        "for (const area of ['localStorage', 'sessionStorage']) Object.defineProperty(window, area, { get() { throw new DOMException('', 'SecurityError'); } })"
    )]
    public async Task Without_storage_the_form_warns_and_can_be_saved(string script)
    {
        var product = await dashboard.AddAsync("Mug");
        await using var tab = await dashboard.OpenAsync();
        await tab.AddInitScriptAsync(script);
        await tab.GoAsync($"/admin/products/{product.Id}");

        await tab.Page.FillAsync("#id_title", _word);

        await Expect(tab.Message).ToContainTextAsync("This browser can’t keep a draft.");
        await tab.Button("Save").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The product {_word} was changed.");
        tab.AssertNoErrors();
    }

    private static Task SignInAsync(Tab tab, string person) =>
        tab.Page.EvaluateAsync($"document.cookie = '{TestSignIn.Cookie}={person}; path=/'");

    private static Task<bool> AsksBeforeLeavingAsync(IPage page) =>
        page.EvaluateAsync<bool>("!dispatchEvent(new Event('beforeunload', { cancelable: true }))");

    private static async Task<IPage> OpenBesideAsync(Tab tab, string address)
    {
        var page = await tab.Page.Context.NewPageAsync();
        await page.GotoAsync(address);
        return page;
    }
}
