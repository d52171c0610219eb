using System.Globalization;
using Admin.Api.Dashboard.Likes;
using Admin.Data.Likes;
using Admin.Data.Products;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Likes;

public sealed class LikeChartTests
{
    [Theory]
    [InlineData("Asia/Kolkata", "2026-12-01T18:40:00Z", "2026-12-02T00:00:00")]
    [InlineData("Asia/Kathmandu", "2026-12-01T18:20:00Z", "2026-12-02T00:00:00")]
    [InlineData("Asia/Kolkata", "2026-12-02T00:54:00Z", "2026-12-02T06:00:00")]
    [InlineData("Europe/Berlin", "2026-12-02T00:54:00Z", "2026-12-02T01:00:00")]
    public async Task Likes_are_grouped_by_hour_and_day_in_the_users_time_zone(string zone, string utc, string hour)
    {
        var viewer = ZoneTime.Find(zone)!;
        var time = new FakeTimeProvider(DateTimeOffset.Parse(utc, CultureInfo.InvariantCulture));
        await using var scenario = await Scenario.CreateAsync();
        await using var db = scenario.OpenAdmin();
        var product = new Product { Title = "t", Image = "i" };
        db.Products.Add(product);
        await db.SaveChangesAsync();

        await new LikeCounter(time, NullLogger<LikeCounter>.Instance).HandleAsync(
            db,
            [new ProductLiked(product.Id)],
            CancellationToken.None
        );

        var likes = new LikesOverTime(db, time);
        var hours = await likes.ChartAsync(days: 1, product: null, viewer, CancellationToken.None);
        Assert.Equal(DateTime.Parse(hour, CultureInfo.InvariantCulture), Assert.Single(hours.Bars, bar => bar.Value == 1).Begin);
        Assert.Equal(1, await likes.TodayAsync(viewer, CancellationToken.None));
        Assert.Equal(1, (await likes.ChartAsync(days: 7, product: null, viewer, CancellationToken.None)).Bars[^1].Value);
    }
}
