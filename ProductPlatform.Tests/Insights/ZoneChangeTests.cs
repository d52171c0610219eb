using System.Globalization;
using Admin.Data.Insights;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;

namespace ProductPlatform.Tests.Insights;

/// <summary>Tests that figures and times follow the time zone of the shop.</summary>
public sealed class ZoneChangeTests(CatalogueFixture catalogue) : IClassFixture<CatalogueFixture>
{
    /// <summary>These zones are 25 hours apart, so they never have the same day.</summary>
    private const string East = "Pacific/Kiritimati";
    private const string West = "Pacific/Pago_Pago";

    [Fact]
    public async Task Visits_of_a_day_that_has_not_begun_in_the_new_zone_count_for_today()
    {
        var lamp = (await catalogue.AddAsync(("title", "Early lamp"))).Id;
        await CountAsync(new ShopCalendar(ZoneTime.Find(East)!).GetToday(TimeProvider.System), lamp);
        await catalogue.SubmitAsync("/admin/shop", ("countsVisits", "true"));
        await catalogue.SubmitAsync("/admin/shop/region", ("timeZone", West));

        foreach (var address in new[] { "/admin/likes", "/admin/likes?days=1" })
        {
            Assert.Matches(
                "4 views .* 1 click .* Early lamp .* blog.example 3 .* flyer 2 .* teapot 5",
                await catalogue.ReadTextAsync(address)
            );
        }
        Assert.Matches(@"Views in 7 days 4 .* teapot", await catalogue.ReadTextAsync("/admin"));
        Assert.Matches("Early lamp 4 views, 1 click .*flyer", await catalogue.ReadTextAsync("/admin/weekly-mail"));

        using var api = catalogue.Dashboard.App.NewClient();
        var token = await catalogue.Dashboard.AddTokenAsync(catalogue.Staff.User!, "products:read");
        api.DefaultRequestHeaders.Authorization = new("Bearer", token);
        foreach (
            var (table, row) in new[]
            {
                ("products", "Early lamp,4"),
                ("searches", "teapot,5"),
                ("sources", "blog.example,3"),
                ("campaigns", "flyer,2"),
            }
        )
        {
            Assert.Contains(row, await catalogue.Staff.ReadAsync($"/admin/likes/export?table={table}"), StringComparison.Ordinal);
            Assert.Single((await api.ExpectAsync(200, "GET", $"/api/v2/insights/{table}"))["items"]!.AsArray());
        }

        var past = DayRange.ToText(new ShopCalendar(ZoneTime.Find(West)!).GetToday(TimeProvider.System).AddDays(-1));
        Assert.Empty((await api.ExpectAsync(200, "GET", $"/api/v2/insights/products?to={past}"))["items"]!.AsArray());
    }

    [Fact]
    public async Task Lists_filters_and_file_names_use_the_zone_of_the_shop_unless_the_user_has_chosen_one()
    {
        var chair = (await catalogue.AddAsync(("title", "Dated chair"))).Id;
        var at = new DateTime(2021, 1, 5, 10, 30, 0, DateTimeKind.Utc);
        await catalogue.Dashboard.QueryAsync(async db =>
            await db.Products.Where(row => row.Id == chair).ExecuteUpdateAsync(set => set.SetProperty(row => row.UpdatedAt, at))
            + await db
                .ProductHistory.Where(row => row.ProductId == chair)
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.ChangedAt, at))
        );
        await catalogue.SubmitAsync("/admin/shop/region", ("timeZone", East));
        using var colleague = await catalogue.Dashboard.VisitAsync("products.view");

        await AssertZoneAsync(East, "2021-01-06", "6 Jan 2021, 00:30", hours: 14);
        await colleague.PostStatusAsync("/admin/account?handler=Settings", ("zone", West));
        await AssertZoneAsync(West, "2021-01-04", "4 Jan 2021, 23:30", hours: -11);
        Assert.DoesNotContain(West, await colleague.ReadAsync("/admin/likes?days=1"), StringComparison.Ordinal);

        async Task AssertZoneAsync(string zone, string day, string time, int hours)
        {
            var changes = await colleague.ReadAsync($"/admin/changes?from={day}&to={day}");
            Assert.Equal([time], PageForm.ReadTexts(changes, "td time"));
            Assert.Equal([$"Times in {zone}."], PageForm.ReadTexts(changes, ".zone-name"));
            Assert.Contains("Dated chair", await colleague.ReadAsync($"/admin/products?on={day}"), StringComparison.Ordinal);

            var before = DateTime.UtcNow.AddHours(hours).AddSeconds(-1);
            using var export = await colleague.GetAsync("/admin/changes/export");
            var name = export.Content.Headers.ContentDisposition!.FileName!.Trim('"');
            var named = DateTime.ParseExact(name, "'changes-'yyyyMMdd-HHmmss'.csv'", CultureInfo.InvariantCulture);
            Assert.InRange(named, before, DateTime.UtcNow.AddHours(hours));
        }
    }

    private Task<bool> CountAsync(DateOnly day, int product) =>
        catalogue.Dashboard.QueryAsync(db =>
            db.InTransactionAsync(
                async token =>
                {
                    await new VisitCounter().HandleAsync(db, [new(day, [new(product, 4, 1)], [new("teapot", false, 5)])], token);
                    await new ArrivalCounter().HandleAsync(
                        db,
                        [new(day, [new("blog.example", 3)]) { Campaigns = [new("flyer", 2)] }],
                        token
                    );
                    return true;
                },
                CancellationToken.None
            )
        );
}
