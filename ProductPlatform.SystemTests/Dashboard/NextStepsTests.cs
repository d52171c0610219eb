using Admin.Data.Seeding;
using AngleSharp.Html.Parser;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

[Trait("Category", "BothServers")]
public sealed class NextStepsTests : IAsyncLifetime
{
    private const string Photos = "Add photos of your work";
    private const string Contact = "Tell visitors how to buy or ask";

    private readonly DashboardFixture _dashboard = new();
    private Visitor _staff = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        _staff = await _dashboard.VisitAsSuperuserAsync();
    }

    public async Task DisposeAsync()
    {
        _staff.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task A_step_is_done_only_while_visitors_see_its_outcome()
    {
        await _dashboard.WithAsync(services => services.GetRequiredService<DemoData>().AddMissingAsync(default));
        await AddAsync(("visible", "false"));
        Assert.Empty(await ListDoneAsync());

        await AddAsync(("link", "https://shop.example/vase"));
        Assert.Equal([Photos, Contact], await ListDoneAsync());

        await AddAsync();
        Assert.Equal([Photos], await ListDoneAsync());

        Assert.Equal(302, await _staff.PostStatusAsync("/admin/shop/contact", ("address", "ann@example.org")));
        Assert.Equal([Photos, Contact], await ListDoneAsync());
        Assert.Equal("ann@example.org", await _staff.FieldAsync("/admin/shop/contact", "address"));
    }

    [Theory]
    [InlineData(" ann@example.org ", "mailto:ann@example.org")]
    [InlineData("+44 20 7946 0000", "tel:+442079460000")]
    [InlineData("example.com/shop", "https://example.com/shop")]
    [InlineData("\u202D+44 020 7946 0000\u202C", "tel:+442079460000")]
    [InlineData("ask me", null)]
    [InlineData("javascript:alert(1)", null)]
    [InlineData("", null)]
    public async Task The_typed_address_becomes_the_default_link_or_is_refused(string typed, string? link)
    {
        Assert.Equal(link is null ? 200 : 302, await _staff.PostStatusAsync("/admin/shop/contact", ("address", typed)));

        Assert.Equal(link, (await ReadShopAsync()).DefaultLink);
    }

    [Fact]
    public async Task A_local_phone_number_is_refused_with_the_advice_to_add_the_country_code()
    {
        using var answer = await _staff.PostAsync("/admin/shop/contact", ("address", "030 / 23125 000"));

        Assert.Contains("with its country code", await answer.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_note_on_prices_outlasts_a_form_that_lacks_it_and_can_be_emptied()
    {
        Assert.Equal(200, await SaveAsync(("priceNote", new string('a', 101))));
        await SaveAsync(("priceNote", "plus shipping"));
        await SaveAsync();
        Assert.Equal("plus shipping", (await ReadShopAsync()).PriceNote);

        await SaveAsync(("priceNote", ""));
        Assert.Null((await ReadShopAsync()).PriceNote);

        async Task<int> SaveAsync(params (string, string)[] fields) =>
            await _staff.PostStatusAsync(
                "/admin/shop",
                [("version", await _staff.FieldAsync("/admin/shop", "version")), ("name", "Oak"), ("currency", "USD"), .. fields]
            );
    }

    private async Task<ShopIdentity> ReadShopAsync() => (await _dashboard.QueryAsync(db => StoredShop.ReadAsync(db, default))).Identity;

    private async Task AddAsync(params (string, string)[] fields) =>
        Assert.Equal(
            302,
            await _staff.PostStatusAsync("/admin/products/add", [("title", "Vase"), ("image", "https://example.org/vase.jpg"), .. fields])
        );

    private async Task<string[]> ListDoneAsync()
    {
        var page = await new HtmlParser().ParseDocumentAsync(await _staff.ReadAsync("/admin"));
        return [.. page.QuerySelector(".next-steps")!.QuerySelectorAll(".done + a").Select(link => link.TextContent)];
    }
}
