using System.Globalization;
using Admin.Importing.Planning;
using ProductPlatform.Catalogue;
using static ProductPlatform.UnitTests.Spreadsheets.Tables;

namespace ProductPlatform.UnitTests.Spreadsheets;

/// <summary>Tests that no value is cut or reinterpreted without a sign.</summary>
public sealed class KeptValueTests
{
    [Theory]
    [InlineData("Cups / Mugs / Glasses", "Cups / Mugs / Glasses", 0)]
    [InlineData("Crackers / Rice cakes / Bars w/o gluten", "Crackers / Rice cakes / Bars w/o gluten", 0)]
    [InlineData("All / Snacks / Bars w/o gluten", "Bars w/o gluten", 1)]
    [InlineData("Clothing > Hoodies", "Hoodies", 1)]
    public void A_category_is_only_cut_with_a_sign(string cell, string category, int warnings)
    {
        var plan = Plan($"Title|Category\nMug|{cell}");

        Assert.Equal((category, warnings), (plan.SingleDetails().Category, plan.Warnings.Count));
    }

    [Theory]
    [InlineData("#N/D! #ADR! #Н/Д #N/B #SAKNAS! #RIF! #VALOR! #¿NOMBRE? #DEL/0! #ИМЯ? #VERW! #DZIEL/0! #NV ########", "Bowl")]
    [InlineData("#1 #blessed! #TEAM #42!", null)]
    public void A_failed_formula_in_any_language_replaces_no_title(string cells, string? title) => Assert.All(cells.Split(' '), cell =>
        {
            var plan = Plan($"SKU|Title\nB|{cell}", Stored(1, "Bowl", "B"));

            Assert.Equal((title ?? cell, title is null ? 0 : 1), (plan.Lines[0].After.Content.Title, plan.Wrong));
        });

    [Theory]
    [InlineData("Europe/Berlin", "2026-06-15T22:00:00Z", "", false)]
    [InlineData("Europe/Berlin", "2026-06-15 13:59", "2026-06-15 14:01", true)]
    [InlineData("Europe/Berlin", "", "2026-06-15 13:30:00", false)]
    [InlineData("Europe/Berlin", "", "2026-06-15 00:00:00", true)]
    [InlineData("Europe/Berlin", "", "2026-06-15T00:00:00+02:00", false)]
    [InlineData("America/Los_Angeles", "", "2026-06-15T06:59:59Z", false)]
    [InlineData("America/Los_Angeles", "2026-06-15T04:00-0800", "6/15/2026 5:30 AM", true)]
    [InlineData("Pacific/Kiritimati", "", "15 Jun 2026", false)]
    [InlineData("Asia/Tokyo", "2026年6月15日", "9999-12-31", true)]
    public void A_sale_follows_its_times_and_offsets(string zone, string start, string end, bool isRunning)
    {
        var settings = Plans.Preview with { Calendar = new(ZoneTime.Find(zone)!) };

        var plan = Plan($"Title|Price|Sale price|Sale starts|Sale ends\nLamp|100|80|{start}|{end}", new KnownProducts([]), settings);

        Assert.Equal((isRunning ? "80" : "100", 0), (plan.SingleDetails().Price?.ToString("0", CultureInfo.InvariantCulture), plan.Warned));
    }

    [Fact]
    public void The_preview_says_that_the_shop_does_not_end_a_sale() =>
        Assert.Contains(
            "doesn’t start or end a sale",
            Assert.Single(Plan("Title|Price|Sale price|Sale ends\nLamp|100|80|2026-07-01").Warnings),
            StringComparison.Ordinal
        );
}
