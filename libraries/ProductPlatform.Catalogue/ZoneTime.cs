using NodaTime.TimeZones;

namespace ProductPlatform.Catalogue;

/// <summary>Finds time zones, and converts their times. Zones with daylight saving time skip and repeat hours.</summary>
public static class ZoneTime
{
    /// <summary>Finds a time zone by any of its names. A browser can send an old name (Asia/Calcutta) while the system knows only the new
    /// one (Asia/Kolkata), or the reverse.</summary>
    public static TimeZoneInfo? Find(string name) =>
        GetNames(name)
            .Select(other => TimeZoneInfo.TryFindSystemTimeZoneById(other, out var found) ? found : null)
            .FirstOrDefault(found => found is not null);

    /// <summary>Returns the names that a system can have for a time zone, with the most exact one first.</summary>
    public static IEnumerable<string> GetNames(string name)
    {
        yield return name;
        var names = TzdbDateTimeZoneSource.Default;
        if (!names.CanonicalIdMap.TryGetValue(name, out var current))
            yield break;

        foreach (var other in names.Aliases[current].Prepend(current))
            yield return other;

        // The ICU of Windows can be too old to convert a name.
        if (names.TzdbToWindowsIds.TryGetValue(current, out var windowsName))
            yield return windowsName;
    }

    public static DateTime ToLocal(DateTime utc, TimeZoneInfo zone) =>
        TimeZoneInfo.ConvertTimeFromUtc(DateTime.SpecifyKind(utc, DateTimeKind.Utc), zone);

    /// <summary>Converts a local time to UTC. A skipped time becomes the first valid time after it, and a repeated one is its first occurrence.</summary>
    public static DateTime ToUtc(DateTime local, TimeZoneInfo zone)
    {
        // Daylight saving time can skip the first hour of a day.
        while (zone.IsInvalidTime(local))
            local = local.AddMinutes(30);
        local = DateTime.SpecifyKind(local, DateTimeKind.Unspecified);
        var offset = zone.IsAmbiguousTime(local) ? zone.GetAmbiguousTimeOffsets(local).Max() : zone.GetUtcOffset(local);
        return DateTime.SpecifyKind(local - offset, DateTimeKind.Utc);
    }

    public static DateTime GetStartOfDay(DateTime utc, TimeZoneInfo zone) => ToUtc(ToLocal(utc, zone).Date, zone);
}
