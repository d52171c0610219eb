using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Dashboard;

/// <summary>Tests the formats of dates, times and numbers.</summary>
public sealed class ViewerCultureTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private readonly DateTime _at = new(2021, 3, 4, 17, 6, 7, DateTimeKind.Utc);

    [Theory]
    [InlineData(null, "4 Mar 2021, 17:06 UTC", "1,234")]
    [InlineData("en-GB", "04/03/2021, 17:06 UTC", "1,234")]
    [InlineData("th-TH", "4/3/2021, 17:06 UTC", "1,234")]
    [InlineData("en-US,en;q=0.9", "3/4/2021, 5:06 PM UTC", "1,234")]
    [InlineData("de-DE,de;q=0.9,en;q=0.8", "04.03.2021, 17:06 UTC", "1.234")]
    [InlineData("de-CH", "04.03.2021, 17:06 UTC", "1’234")]
    [InlineData("fr", "04/03/2021, 17:06 UTC", "1\u202F234")]
    [InlineData("sv", "2021-03-04, 17:06 UTC", "1\u00A0234")]
    [InlineData("en;q=0.1, tlh, sv;q=0.5", "2021-03-04, 17:06 UTC", "1\u00A0234")]
    [InlineData("*, xx;q=nonsense", "4 Mar 2021, 17:06 UTC", "1,234")]
    public async Task Dates_and_numbers_use_the_language_of_the_browser(string? languages, string date, string likes)
    {
        var product = await AddAsync();
        using var visitor = await dashboard.VisitAsync("products.view");
        if (languages is not null)
            visitor.Http.DefaultRequestHeaders.TryAddWithoutValidation("Accept-Language", languages);
        var page = System.Net.WebUtility.HtmlDecode(await visitor.ReadAsync($"/admin/products/{product.Id}"));

        Assert.Contains($"datetime=\"2021-03-04T17:06:07Z\"", page, StringComparison.Ordinal);
        // The kind of space before PM depends on the version of ICU.
        Assert.Contains($">{date}</time>", page.Replace('\u202F', ' '), StringComparison.Ordinal);
        Assert.Contains($"data-likes=\"{product.Id}\">{likes}</strong>", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Account_settings_override_the_browser_and_are_recorded_in_the_audit_log()
    {
        var product = await AddAsync();
        using var visitor = await dashboard.VisitAsync("products.view");
        visitor.Http.DefaultRequestHeaders.TryAddWithoutValidation("Accept-Language", "en-US, de-CH;q=0.5");
        await visitor.PostAsync("/admin/account?handler=Settings", ("zone", "Asia/Tokyo"), ("language", "de"));
        // A script stores the browser's time zone in this cookie.
        visitor.Http.DefaultRequestHeaders.TryAddWithoutValidation("Cookie", "zone-admin=Europe%2FBerlin");
        var page = System.Net.WebUtility.HtmlDecode(await visitor.ReadAsync($"/admin/products/{product.Id}"));
        Assert.Contains(">05.03.2021, 02:06</time>", page, StringComparison.Ordinal);
        Assert.Contains($"data-likes=\"{product.Id}\">1’234</strong>", page, StringComparison.Ordinal);

        using var auditor = await dashboard.VisitAsync("users.view");
        var changes = await auditor.ReadAsync($"/admin/changes?who={visitor.User!.UserName}&kind=SettingsChanged");
        Assert.Contains("language: de, time zone: Asia/Tokyo", changes, StringComparison.Ordinal);

        await visitor.PostAsync("/admin/account?handler=Settings", ("zone", ""), ("language", "nonsense"));
        Assert.Contains(
            "3/4/2021, 5:06",
            System.Net.WebUtility.HtmlDecode(await visitor.ReadAsync($"/admin/products/{product.Id}")),
            StringComparison.Ordinal
        );
    }

    [Theory]
    [InlineData("de")]
    [InlineData("tr-TR")]
    [InlineData("ar-SA")]
    public async Task Exports_have_the_same_format_in_all_languages(string language)
    {
        var product = await AddAsync();
        using var visitor = await dashboard.VisitAsync("products.view");
        visitor.Http.DefaultRequestHeaders.TryAddWithoutValidation("Accept-Language", language);
        var csv = await visitor.ReadAsync($"/admin/products/export?format=csv&q=%23{product.Id}");
        Assert.Contains($"\r\n{product.Id},", csv, StringComparison.Ordinal);
        Assert.Contains(",1234,", csv, StringComparison.Ordinal);
    }

    private async Task<Product> AddAsync()
    {
        await using var scope = dashboard.App.Services.CreateAsyncScope();
        var product = await scope
            .ServiceProvider.GetRequiredService<ProductStore>()
            .CreateAsync(new("dated", "i"), 1234, "seed", CancellationToken.None);
        await dashboard.QueryAsync(db =>
            db.Products.Where(found => found.Id == product.Id).ExecuteUpdateAsync(set => set.SetProperty(found => found.UpdatedAt, _at))
        );
        return product;
    }
}
