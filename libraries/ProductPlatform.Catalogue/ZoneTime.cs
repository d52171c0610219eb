using NodaTime;
using NodaTime.TimeZones;

namespace ProductPlatform.Catalogue;

/// <summary>Finds time zones, and converts their times. It uses the rules of NodaTime, because those of the system can be old or missing.</summary>
public static class ZoneTime
{
    /// <summary>Daylight saving time skips and repeats hours.</summary>
    private static readonly ZoneLocalMappingResolver Resolver = Resolvers.CreateMappingResolver(
        Resolvers.ReturnEarlier,
        Resolvers.ReturnStartOfIntervalAfter
    );

    /// <summary>Finds a time zone by any of its IANA names. A browser can send an old one, such as Asia/Calcutta.</summary>
    public static DateTimeZone? Find(string name) =>
        name == DateTimeZone.Utc.Id ? DateTimeZone.Utc
        : IsName(name) ? DateTimeZoneProviders.Tzdb[name]
        : null;

    public static bool IsName(string name) => TzdbDateTimeZoneSource.Default.CanonicalIdMap.ContainsKey(name);

    public static DateTime ToLocal(DateTime utc, DateTimeZone zone)
    {
        var offset = zone.GetUtcOffset(Instant.FromDateTimeUtc(DateTime.SpecifyKind(utc, DateTimeKind.Utc)));
        return new DateTime(Math.Clamp(utc.Ticks + offset.Ticks, 0, DateTime.MaxValue.Ticks), DateTimeKind.Unspecified);
    }

    /// <summary>Converts a local time to UTC. A skipped time becomes the first valid time after it, and a repeated one is its first occurrence.</summary>
    public static DateTime ToUtc(DateTime local, DateTimeZone zone) =>
        zone.ResolveLocal(LocalDateTime.FromDateTime(local), Resolver).ToDateTimeUtc();

    public static DateTime GetStartOfDay(DateTime utc, DateTimeZone zone) => ToUtc(ToLocal(utc, zone).Date, zone);
}
