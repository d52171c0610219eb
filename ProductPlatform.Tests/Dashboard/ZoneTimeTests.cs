using System.Globalization;
using Admin.Api.Dashboard.Shared;
using ProductPlatform.Testing;
using ProductPlatform.Tests.Fixtures;

namespace ProductPlatform.Tests.Dashboard;

[Collection(EnvironmentTests.Name)]
public sealed class ZoneTimeTests
{
    [Theory]
    [InlineData("Africa/Cairo", "2026-04-24T10:00:00Z", "2026-04-23T22:00:00Z")] // No midnight: clocks go from 23:59 to 1:00.
    [InlineData("Asia/Beirut", "2026-03-29T10:00:00Z", "2026-03-28T22:00:00Z")]
    [InlineData("America/Havana", "2026-11-01T12:00:00Z", "2026-11-01T05:00:00Z")] // Two midnights.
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

    /// <summary>Ubuntu 24.04 and Debian 13 have only the current names, unless tzdata-legacy is installed.</summary>
    [Theory]
    [InlineData("Asia/Calcutta", "Asia/Kolkata")]
    [InlineData("Europe/Kiev", "Europe/Kyiv")]
    [InlineData("US/Pacific", "America/Los_Angeles")]
    public void An_old_name_of_a_time_zone_is_found(string old, string current)
    {
        Requires.Linux("time zone files");
        var zones = Directory.CreateTempSubdirectory("zones");
        var region = Path.GetDirectoryName(old)!;
        LinkAll("/usr/share/zoneinfo", zones, except: region);
        LinkAll($"/usr/share/zoneinfo/{region}", zones.CreateSubdirectory(region), except: Path.GetFileName(old));
        Environment.SetEnvironmentVariable("TZDIR", zones.FullName);
        try
        {
            TimeZoneInfo.ClearCachedData();
            Assert.False(TimeZoneInfo.TryFindSystemTimeZoneById(old, out _));
            Assert.Equal(current, Preference.FindZone(Uri.EscapeDataString(old))?.Id);
            Assert.Null(Preference.FindZone("Asia/Nowhere"));
        }
        finally
        {
            Environment.SetEnvironmentVariable("TZDIR", null);
            TimeZoneInfo.ClearCachedData();
            zones.Delete(recursive: true);
        }
    }

    private static void LinkAll(string from, DirectoryInfo to, string except)
    {
        foreach (var path in Directory.GetFileSystemEntries(from).Where(path => Path.GetFileName(path) != except))
            File.CreateSymbolicLink(Path.Combine(to.FullName, Path.GetFileName(path)), path);
    }

    private static DateTime Parse(string utc) => DateTime.Parse(utc, CultureInfo.InvariantCulture, DateTimeStyles.AdjustToUniversal);
}
