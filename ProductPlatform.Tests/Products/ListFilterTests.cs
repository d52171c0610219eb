using System.Globalization;
using System.Net;
using System.Text.RegularExpressions;
using Admin.Data.Products;
using AngleSharp.Html.Parser;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.Products;

/// <summary>Tests that lists, exports and bulk actions apply every filter of an address, or refuse the request.</summary>
public sealed class ListFilterTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly string _word = $"w{Guid.NewGuid():N}";

    [Theory]
    [InlineData("2020", "a b c")]
    [InlineData("2020-02", "a b")]
    [InlineData("2020-02-29", "b")]
    [InlineData("2019", "")]
    public async Task A_period_limits_products_and_users(string period, string expected)
    {
        await AddProductsAndUsersAsync();
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        foreach (var list in (string[])["products?sort=title", "products/export?format=json&sort=title", "users?sort=joined"])
        {
            var page = await visitor.ReadAsync($"/admin/{list}&q={_word}&on={period}");
            // A search without results suggests similar products, which are not rows of the list.
            var rows = page.StartsWith('[') ? page : new HtmlParser().ParseDocument(page).QuerySelector("tbody")?.TextContent ?? "";
            Assert.Equal(
                expected,
                string.Join(' ', Regex.Matches(rows, $@"{_word}\.(\w)").Select(match => match.Groups[1].Value).Distinct())
            );
        }
    }

    [Fact]
    public async Task The_search_form_and_a_saved_filter_keep_the_period_and_the_order()
    {
        const string Filter = "?on=2020&sort=likes,-title";
        using var visitor = await dashboard.VisitAsync("products.view");

        using var saved = await visitor.PostAsync("/admin/lists?handler=Save", ("list", "products"), ("name", "2020"), ("filter", Filter));
        var page = new HtmlParser().ParseDocument(await visitor.ReadAsync($"/admin/products{Filter}"));

        Assert.Equal($"/admin/products{Filter}", page.QuerySelector(".saved [aria-current]")?.GetAttribute("href"));
        Assert.Equal("2020", page.QuerySelector("select[name=on] [selected]")?.GetAttribute("value"));
        Assert.Equal("likes,-title", page.QuerySelector("input[name=sort]")?.GetAttribute("value"));
    }

    public static TheoryData<string, string, string> InvalidFilters =>
        new()
        {
            { "products", "on", "2020-13" },
            { "products", "likes", "5" },
            { "products", "updated", "yesterday" },
            { "products", "deleted", "yes" },
            { "products", "q", new string('x', 1501) },
            { "products/export", "state", "sold" },
            { "users", "on", "9999" },
            { "users", "kind", "guest" },
            { "users", "group", "editors" },
            { "groups", "q", new string('x', 1501) },
            { "likes", "product", "mug" },
            { "changes", "from", "1.2.2020" },
            { "changes/export", "kind", "Unknown" },
        };

    [Theory]
    [MemberData(nameof(InvalidFilters))]
    public async Task An_invalid_filter_is_an_error_that_names_it(string list, string argument, string value)
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        using var response = await visitor.GetAsync($"/admin/{list}?format=csv&{argument}={value}");

        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
        Assert.Contains(
            $"The value of “{argument}”",
            WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync()),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("2021", 302, 1)]
    [InlineData("21", 400, 0)]
    public async Task A_bulk_action_changes_no_product_outside_of_its_filter(string period, int status, int hidden)
    {
        await AddProductsAndUsersAsync();
        using var visitor = await dashboard.VisitAsSuperuserAsync();

        var answer = await visitor.PostStatusAsync(
            "/admin/products/visibility",
            ("everything", "true"),
            ("filter", $"?q={_word}&on={period}")
        );

        Assert.Equal(status, answer);
        Assert.Equal(
            hidden,
            await dashboard.QueryAsync(db => db.Products.CountAsync(row => row.Title.Contains(_word) && row.HiddenAt != null))
        );
    }

    private async Task AddProductsAndUsersAsync()
    {
        foreach (var (name, text) in new[] { ("d", "2021-01-01"), ("c", "2020-03-01"), ("b", "2020-02-29 23:59:59"), ("a", "2020-02-01") })
        {
            var time = DateTime.Parse(text, CultureInfo.InvariantCulture);
            var user = await dashboard.AddUserAsync(added => added.Name = $"{_word}.{name}");
            await dashboard.QueryAsync(async db =>
            {
                await db.Users.Where(row => row.Id == user.Id).ExecuteUpdateAsync(set => set.SetProperty(row => row.DateJoined, time));
                db.Products.Add(
                    new Product
                    {
                        Title = user.Name,
                        Image = "i",
                        UpdatedAt = time,
                    }
                );
                await db.SaveChangesAsync();
                await db.InvalidateCachesAsync(CancellationToken.None);
                return true;
            });
        }
    }
}
