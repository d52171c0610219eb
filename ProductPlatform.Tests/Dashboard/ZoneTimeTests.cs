using System.Globalization;
using ProductPlatform.Catalogue;

namespace ProductPlatform.Tests.Dashboard;

public sealed class ZoneTimeTests
{
    [Theory]
    [InlineData("Africa/Cairo", "2026-04-24T10:00:00Z", "2026-04-23T22:00:00Z")] // No midnight: clocks go from 23:59 to 1:00.
    [InlineData("Asia/Beirut", "2026-03-29T10:00:00Z", "2026-03-28T22:00:00Z")]
    [InlineData("America/Havana", "2026-11-01T12:00:00Z", "2026-11-01T04:00:00Z")] // The first of two midnights.
    [InlineData("Europe/Berlin", "2026-07-01T22:30:00Z", "2026-07-01T22:00:00Z")]
    [InlineData("Etc/UTC", "2026-07-01T22:30:00Z", "2026-07-01T00:00:00Z")]
    public void A_day_starts_at_midnight_in_the_time_zone(string zone, string now, string expected) =>
        Assert.Equal(Parse(expected), ZoneTime.GetStartOfDay(Parse(now), ZoneTime.Find(zone)!));

    [Theory]
    [InlineData("Europe/Berlin", "W. Europe Standard Time")]
    [InlineData("Asia/Kolkata", "India Standard Time")]
    [InlineData("Asia/Calcutta", "India Standard Time")]
    [InlineData("America/Los_Angeles", "Pacific Standard Time")]
    public void The_name_of_Windows_is_tried_last(string name, string expected) => Assert.Equal(expected, ZoneTime.GetNames(name).Last());

    private static DateTime Parse(string utc) => DateTime.Parse(utc, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal);
}
