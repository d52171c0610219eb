using System.Net;
using Admin.Data.Insights;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Insights;

public sealed class CampaignTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task Campaigns_beyond_the_limit_of_a_day_count_without_their_name()
    {
        var day = new DateOnly(2001, 3, 1);
        await using var db = Scenario.OpenAdmin(dashboard.Database);
        var many = Enumerable.Range(0, Campaigns.MaxPerDay).Select(number => new CountedCampaign($"flyer {number}", 1));

        await Campaigns.AddAsync(db, day, [.. many], default);
        await Campaigns.AddAsync(db, day, [new("late", 2), new("later", 3), new("flyer 7", 9)], default);

        Assert.Equal([new("flyer 7", 10), new(null, 5)], await db.SumCampaigns(DayRange.EndingOn(day, 1)).Take(2).ToListAsync());
        using var owner = await dashboard.VisitAsSuperuserAsync();
        const string period = "from=2001-03-01&to=2001-03-01";
        Assert.Contains(
            "flyer 7,10",
            await owner.ReadAsync($"/admin/likes/export?table=campaigns&format=csv&{period}"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_dashboard_makes_a_link_its_QR_code_and_the_snippet()
    {
        await using var app = dashboard.Start(("Storefront:Address", "https://shop.example"));
        using var owner = app.NewVisitor(await dashboard.AddUserAsync(null, "products.view"));
        await owner.SignInAsync(owner.User!.UserName!, TestPassword.Text);

        var page = WebUtility.HtmlDecode(await owner.ReadAsync("/admin/share?campaign=Market%20%26%20Fair&category=Mugs&limit=6"));
        var code = await owner.Http.GetByteArrayAsync("/admin/share?campaign=market&format=png");
        var refused = await owner.ReadAsync("/admin/share?campaign=ann@example.org");

        Assert.Contains("https://shop.example/?utm_source=market%20%26%20fair", page, StringComparison.Ordinal);
        Assert.Contains("<iframe src=\"https://shop.example/embed?category=Mugs&amp;limit=6\"", page, StringComparison.Ordinal);
        Assert.Equal("PNG"u8, code.AsSpan(1, 3));
        Assert.Contains("counts no name", refused, StringComparison.Ordinal);
        Assert.Contains("instagram.com adds this name", await owner.ReadAsync("/admin/share?campaign=IG"), StringComparison.Ordinal);
    }
}
