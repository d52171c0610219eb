using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;
using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Likes.Browser;

/// <summary>Tests that the count in the header, the list and its links have the same products.</summary>
public sealed partial class MyLikesTests(StorefrontFixture shop) : IClassFixture<StorefrontFixture>, IAsyncLifetime
{
    public Task InitializeAsync() =>
        shop.SetIdentityAsync(
            ShopIdentity.Default with
            {
                DefaultLink = "mailto:kai@ton.example?body=Hello",
                FooterLinks = [new("WhatsApp", "https://wa.me/32470123456")],
            }
        );

    public Task DisposeAsync() => Task.CompletedTask;

    [Fact]
    public async Task The_count_on_a_shared_page_omits_a_product_that_was_just_hidden()
    {
        await using var tab = await shop.OpenAsync();
        var ids = await LikeAsync(tab, 2);
        await tab.GoAsync("/");
        await tab.Page.WaitForFunctionAsync("() => JSON.parse(localStorage.hearts ?? '{}').stamp");

        await shop.HideAsync(ids[0]);
        await tab.GoAsync($"/products/{ids[1]}");

        await Expect(tab.Page.Locator("html")).ToHaveAttributeAsync("data-hearts", "missing");
        await Expect(tab.Link("My likes")).ToHaveTextAsync("1");
    }

    [Fact]
    public async Task The_list_and_its_links_follow_its_hearts_and_another_tab()
    {
        await using var tab = await shop.OpenAsync();
        var ids = await LikeAsync(tab, 25);
        await tab.GoAsync("/likes");

        await tab.Page.ClickAsync($"#p{ids[24]} button");
        await ExpectProductsAsync(tab, ids[..24]);

        var added = await shop.AddAsync("Jug");
        var other = await tab.Page.Context.NewPageAsync();
        await other.GotoAsync($"/products/{added}");
        await other.ClickAsync(".product .like button");
        await Expect(tab.Page.Locator($"#p{added}")).ToBeVisibleAsync();
        await ExpectProductsAsync(tab, [.. ids[..24], added]);

        // This product is on the second page of the list.
        await other.GotoAsync($"/products/{ids[0]}");
        await other.ClickAsync(".product .like [aria-pressed=true]");
        await Expect(tab.Page.Locator(".pages")).ToHaveCountAsync(0);
        await ExpectProductsAsync(tab, [.. ids[1..24], added]);
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_like_that_arrives_after_the_list_joins_it()
    {
        await using var tab = await shop.OpenAsync();
        var ids = await LikeAsync(tab, 1);
        var late = await shop.AddAsync("Jug");
        await tab.GoAsync($"/products/{late}");
        var request = new TaskCompletionSource();
        await tab.Page.RouteAsync("**/like", _ => request.SetResult());
        await tab.Button("Like Jug").ClickAsync();
        await request.Task;
        await tab.Link("My likes").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("My likes");

        // This request stands for the one that was held.
        await tab.Page.Context.APIRequest.PostAsync($"/products/{late}/like");

        await Expect(tab.Page.Locator($"#p{late}")).ToBeVisibleAsync();
        await ExpectProductsAsync(tab, [ids[0], late]);
    }

    [Fact]
    public async Task An_emptied_list_offers_nothing_until_a_heart_returns()
    {
        await using var tab = await shop.OpenAsync();
        var ids = await LikeAsync(tab, 1);
        await tab.GoAsync("/likes");

        await tab.Page.ClickAsync(".products button");
        await Expect(tab.Page.Locator(".share:visible, .list-enquiry a:visible")).ToHaveCountAsync(0);
        await tab.Page.ClickAsync(".products button");

        await Expect(tab.Page.Locator(".share:visible, .list-enquiry a:visible")).ToHaveCountAsync(4);
        await ExpectProductsAsync(tab, ids);
    }

    /// <summary>Checks the count, and the links that share, mail, chat and print.</summary>
    private static async Task ExpectProductsAsync(Tab tab, int[] ids)
    {
        await tab.WaitForLoadAsync();
        await Expect(tab.Link("My likes")).ToHaveTextAsync($"{ids.Length}");
        var links = await tab.Page.EvalOnSelectorAllAsync<string[]>(".share, .list-enquiry a", "links => links.map(link => link.href)");
        Assert.Equal(4, links.Length);
        foreach (var link in links)
        {
            var named = Products.Matches(Uri.UnescapeDataString(link)).SelectMany(match => match.Groups[1].Value.Split('-'));
            Assert.Equal(ids.Select(id => $"{id}").ToHashSet(), named.ToHashSet());
        }
    }

    private async Task<int[]> LikeAsync(Tab tab, int count)
    {
        var ids = new int[count];
        for (var index = 0; index < count; index++)
        {
            ids[index] = await shop.AddAsync("Mug of stoneware with a blue glaze");
            Assert.True((await tab.Page.Context.APIRequest.PostAsync($"/products/{ids[index]}/like")).Ok);
        }

        return ids;
    }

    [GeneratedRegex("products[/=]([0-9-]+)", RegexOptions.None, 5000)]
    private static partial Regex Products { get; }
}
