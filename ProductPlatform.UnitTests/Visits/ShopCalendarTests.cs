using Admin.Api.Dashboard.Settings;
using CsCheck;
using ProductPlatform.Catalogue;
using ProductPlatform.Fixtures.Typing;

namespace ProductPlatform.UnitTests.Visits;

public sealed class ShopCalendarTests
{
    [Theory]
    [InlineData("America/Toronto", 3, 14, 23)]
    [InlineData("America/Toronto", 11, 7, 25)]
    [InlineData("Asia/Beirut", 3, 28, 23)]
    [InlineData("America/Havana", 11, 7, 25)]
    [InlineData("Asia/Kathmandu", 3, 14, 24)]
    public void A_day_with_a_change_of_the_clocks_has_its_own_length(string zone, int month, int number, int hours)
    {
        var day = new DateOnly(2027, month, number);

        Assert.Equal(TimeSpan.FromHours(hours), Create(zone).GetStart(day.AddDays(1)) - Create(zone).GetStart(day));
    }

    [Fact]
    public void Each_moment_belongs_to_the_day_that_has_begun_last() =>
        Gen.Select(Gen.OneOf<string>([.. TimeZones.List(current: null).Skip(1).Select(zone => zone.Value)]), Gen.Int[0, 366 * 96])
            .ForAll(sample =>
            {
                var calendar = Create(sample.Item1);
                var moment = new DateTime(2027, 1, 1, 0, 0, 0, DateTimeKind.Utc).AddMinutes(15 * sample.Item2);

                var day = calendar.GetDay(moment);

                Assert.InRange(moment, calendar.GetStart(day), calendar.GetStart(day.AddDays(1)).AddTicks(-1));
            });

    private static ShopCalendar Create(string zone) => ShopCalendar.For(ShopIdentity.Default with { TimeZone = zone });
}
