using static Microsoft.Playwright.Assertions;

namespace ProductPlatform.SystemTests.Tokens.Browser;

public sealed class TokenTests(AccountsFixture accounts) : IClassFixture<AccountsFixture>
{
    [Fact]
    public async Task A_token_is_shown_once_can_write_and_can_be_revoked()
    {
        var name = DashboardFixture.NewName("importer");
        await using var tab = await accounts.OpenAsSuperuserAsync(script: false);
        await tab.GoAsync("/admin/tokens");
        await tab.Link("Add token").ClickAsync();
        await tab.Page.FillAsync("[name=name]", name);
        await tab.Field("Also create, change and delete products").CheckAsync();
        await tab.Button("Create token").ClickAsync();
        await Expect(tab.Heading).ToHaveTextAsync("Copy the token now");
        var key = await tab.Page.Locator("#token").InnerTextAsync();
        Assert.Equal(201, await WriteAsync(key));
        var products = new Uri(new Uri(tab.Page.Url), "/api/v2/products");
        await Expect(tab.Page.Locator("#example")).ToHaveTextAsync($"curl -H \"Authorization: Bearer {key}\" {products}");

        await tab.Link("Done").ClickAsync();
        var row = tab.Page.Locator("tbody tr").Filter(new() { HasText = name });
        await Expect(row).ToContainTextAsync("active");
        await Expect(tab.Page.Locator("body")).Not.ToContainTextAsync(key);
        await tab.Button($"Revoke {name}").ClickAsync();
        await Expect(tab.Message).ToHaveTextAsync($"The token {name} was revoked.");
        await Expect(row).ToContainTextAsync("revoked");
        Assert.Equal(401, await WriteAsync(key));
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task A_new_token_can_be_copied()
    {
        await using var tab = await accounts.OpenAsSuperuserAsync();
        await tab.Page.Context.GrantPermissionsAsync(["clipboard-read", "clipboard-write"]);
        await tab.GoAsync("/admin/tokens/add");
        await tab.Page.FillAsync("[name=name]", DashboardFixture.NewName("token"));
        await tab.Field("Read all products, also hidden ones, and Insights").CheckAsync();
        await tab.Button("Create token").ClickAsync();
        await tab.AssertAccessibleAsync();
        await tab.Button("Copy").ClickAsync();

        await Expect(tab.Button("Copied")).ToBeVisibleAsync();
        Assert.Equal(
            await tab.Page.Locator("#token").InnerTextAsync(),
            await tab.Page.EvaluateAsync<string>("navigator.clipboard.readText()")
        );
        tab.AssertNoErrors();
    }

    [Fact]
    public async Task Scopes_without_permission_are_disabled_and_one_scope_is_required()
    {
        await using var tab = await accounts.OpenWithAsync("tokens.add", "products.view");
        await tab.GoAsync("/admin/tokens/add");
        await Expect(tab.Field("Also create, change and delete products")).ToBeDisabledAsync();
        await tab.Page.FillAsync("[name=name]", "no scope");
        await tab.Button("Create token").ClickAsync();

        await Expect(tab.Message).ToHaveTextAsync("Choose at least one of the scopes.");
        await tab.AssertAccessibleAsync();
    }

    private async Task<int> WriteAsync(string key)
    {
        using var http = accounts.Dashboard.App.NewClient();
        return (
            await Answer.GetAsync(
                http,
                "POST",
                "/api/products",
                """{"title":"t","image":"/pictures/mug.svg"}""",
                headers: ("Authorization", $"Bearer {key}")
            )
        ).Status;
    }
}
