using Microsoft.Playwright;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.Tests.Likes.Browser;

/// <summary>Tests the hearts of the shop with and without scripts.</summary>
public sealed class StorefrontLikeTests(StorefrontFixture storefront) : IClassFixture<StorefrontFixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_like_is_listed_in_My_likes_and_can_be_removed_there(bool script)
    {
        var word = BrowserFixture.Word();
        var id = await storefront.AddAsync(word);
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/?q={word}");
        await tab.Button($"Like {word}").ClickAsync();
        await Expect(tab.Page.Locator(".message")).ToHaveTextAsync("You like this.");
        await tab.Link("My likes").First.ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("My likes");
        await tab.WaitForLoadAsync();
        await tab.Button($"Liked {word}").ClickAsync();

        await Expect(tab.Page.Locator("[role=status]")).ToHaveTextAsync("You no longer like this.");
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator(".empty h2")).ToHaveTextAsync("No likes yet");
        await tab.GoAsync($"/products/{id}");
        await Expect(tab.Page.Locator(".product .count")).ToHaveTextAsync("0 likes");
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_message_after_a_like_is_in_the_language_of_the_page(bool script)
    {
        var word = BrowserFixture.Word();
        await storefront.AddAsync(word);
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = script, Language = "fr-CA" });
        await tab.GoAsync($"/?q={word}");
        await Expect(tab.Page.Locator(".count")).ToHaveTextAsync("0 J’aime");
        await tab.Button($"J’aime {word}").ClickAsync();

        await Expect(tab.Page.Locator(".message")).ToHaveTextAsync("Vous aimez ce produit.");
        await Expect(tab.Page.Locator(".count")).ToHaveTextAsync("1 J’aime");
        await Expect(tab.Button($"Aimé {word}")).ToBeVisibleAsync();
        tab.AssertNoErrors();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_header_counts_the_likes_which_can_be_sorted_and_shared(bool script)
    {
        var word = BrowserFixture.Word();
        await storefront.AddAsync($"{word} cheap", details: new() { Price = 1 });
        await storefront.AddAsync($"{word} dear", details: new() { Price = 2 });
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/?q={word}");
        await tab.Button($"Like {word} cheap").ClickAsync();
        await Expect(tab.Link("My likes")).ToHaveTextAsync("1");
        await tab.Button($"Like {word} dear").ClickAsync();
        await Expect(tab.Link("My likes")).ToHaveTextAsync("2");

        await tab.Link("My likes").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("My likes");
        await Expect(tab.Page.Locator(".products h2")).ToHaveTextAsync([$"{word} dear", $"{word} cheap"]);
        await tab.Page.ClickAsync(".sort summary");
        await tab.Link("Lowest price").ClickAsync();
        await Expect(tab.Page.Locator(".products h2")).ToHaveTextAsync([$"{word} cheap", $"{word} dear"]);

        await using var friend = await storefront.OpenAsync(new TabOptions { Script = script });
        await friend.GoAsync((await tab.Link("Share this list").GetAttributeAsync("href"))!);
        Assert.Empty(await friend.Page.Context.CookiesAsync());
        await friend.Button($"Like {word} dear").ClickAsync();
        await Expect(friend.Page.Locator(".count")).ToHaveTextAsync(["1 like", "2 likes"]);
        await Expect(friend.Heading).ToHaveTextAsync("Selected for you");
    }

    [Fact]
    public async Task A_like_and_its_removal_reach_the_other_tab()
    {
        var path = $"/products/{await storefront.AddAsync("Mug")}";
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync(path);
        var second = await tab.Page.Context.NewPageAsync();
        await second.GotoAsync(path);

        await tab.Button("Like Mug").ClickAsync();
        await second.ClickAsync(".like [aria-pressed=true]");
        await Expect(second.Locator(".product .message")).ToHaveTextAsync("You no longer like this.");

        await Expect(tab.Button("Like Mug")).ToBeVisibleAsync();
        await Expect(tab.Page.Locator(".product .count")).ToHaveTextAsync("0 likes");
        await Expect(tab.Link("My likes")).ToHaveTextAsync("");
    }

    [Fact]
    public async Task A_browser_that_blocks_cookies_adds_no_like_and_says_why()
    {
        var id = await storefront.AddAsync("Jug");
        await using var tab = await storefront.OpenAsync(new TabOptions { Width = 390 });
        var session = await tab.Page.Context.NewCDPSessionAsync(tab.Page);
        await session.SendAsync("Emulation.setDocumentCookieDisabled", new Dictionary<string, object> { ["disabled"] = true });
        await tab.GoAsync($"/products/{id}");

        await tab.Button("Like Jug").ClickAsync();

        await Expect(tab.Page.Locator(".message.bad")).ToContainTextAsync("Hearts need cookies.");
        await Expect(tab.Button("Like Jug")).ToBeVisibleAsync();
        Assert.Equal(
            0,
            (await (await tab.Http.GetAsync($"/storefront/v1/products/{id}")).JsonAsync())!.Value.GetProperty("likes").GetInt32()
        );
    }

    [Fact]
    public async Task Quick_first_clicks_make_one_visitor()
    {
        var word = BrowserFixture.Word();
        string[] titles = [$"{word} a", $"{word} b", $"{word} c"];
        foreach (var title in titles)
            await storefront.AddAsync(title);
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/?q={word}");
        await tab.Page.EvaluateAsync("document.querySelectorAll('[data-like] button').forEach(button => button.click())");
        await Expect(tab.Page.Locator(".message.good")).ToHaveCountAsync(titles.Length);

        await tab.Page.ReloadWhenLoadedAsync();
        foreach (var title in titles)
            await Expect(tab.Button($"Liked {title}")).ToBeVisibleAsync();
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_page_of_a_product_has_a_like_button(bool script)
    {
        var word = BrowserFixture.Word();
        var id = await storefront.AddAsync(word);
        await using var tab = await storefront.OpenAsync(new TabOptions { Script = script });
        await tab.GoAsync($"/?q={word}");
        await tab.Link(word).ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync(word);
        await tab.Button($"Like {word}").ClickAsync();

        await Expect(tab.Page.Locator(".product .message")).ToHaveTextAsync("You like this.");
        await Expect(tab.Page.Locator(".product .count")).ToHaveTextAsync("1 like");
        await Expect(tab.Button($"Liked {word}")).ToBeVisibleAsync();
        Assert.EndsWith($"/products/{id}", tab.Page.Url, StringComparison.Ordinal);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task The_heart_changes_before_the_answer_and_goes_back_if_the_request_fails()
    {
        var word = BrowserFixture.Word();
        await storefront.AddAsync(word);
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/?q={word}");
        var request = new TaskCompletionSource<IRoute>();
        await tab.Page.RouteAsync("**/like", request.SetResult);

        await tab.Button($"Like {word}").ClickAsync();
        await Expect(tab.Button($"Liked {word}")).ToHaveAttributeAsync("aria-pressed", "true");
        await Expect(tab.Page.Locator(".count")).ToHaveTextAsync("1 like");
        await (await request.Task).AbortAsync();

        await Expect(tab.Page.Locator(".message")).ToHaveTextAsync("That did not work. Please try again.");
        await Expect(tab.Button($"Like {word}")).ToHaveAttributeAsync("aria-pressed", "false");
        await Expect(tab.Page.Locator(".count")).ToHaveTextAsync("0 likes");
    }

    [Fact]
    public async Task A_second_click_before_the_first_answer_removes_the_like()
    {
        var word = BrowserFixture.Word();
        await storefront.AddAsync(word);
        await using var tab = await storefront.OpenAsync();
        await tab.GoAsync($"/?q={word}");
        var request = new TaskCompletionSource<IRoute>();
        await tab.Page.RouteAsync("**/like", request.SetResult);

        await tab.Button($"Like {word}").ClickAsync();
        var held = await request.Task;
        await tab.Button($"Liked {word}").ClickAsync();
        await held.ContinueAsync();

        await Expect(tab.Page.Locator(".message")).ToHaveTextAsync("You no longer like this.");
        await tab.Page.ReloadWhenLoadedAsync();
        await Expect(tab.Page.Locator(".count")).ToHaveTextAsync("0 likes");
    }
}
