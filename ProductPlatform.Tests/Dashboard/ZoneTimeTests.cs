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
    [InlineData("America/Vancouver", "2027-01-05T12:00:00Z", "2027-01-05T07:00:00Z")] // No winter time since 2026.
    [InlineData("Etc/UTC", "2026-07-01T22:30:00Z", "2026-07-01T00:00:00Z")]
    public void A_day_starts_at_midnight_in_the_time_zone(string zone, string now, string expected) =>
        Assert.Equal(Parse(expected), ZoneTime.GetStartOfDay(Parse(now), ZoneTime.Find(zone)!));

    private static DateTime Parse(string utc) => DateTime.Parse(utc, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal);
}
