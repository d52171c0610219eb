using NodaTime.TimeZones;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Settings;

/// <summary>The time zones that a shop can have, by their IANA names.</summary>
internal static class TimeZones
{
    private static readonly Lazy<string[]> Names = new(() =>
        [.. TzdbDateTimeZoneSource.Default.ZoneLocations!.Select(place => place.ZoneId).Where(Contains)]
    );

    /// <summary>The system also finds the names of Windows, which other programs wouldn't understand.</summary>
    internal static bool Contains(string name) =>
        TzdbDateTimeZoneSource.Default.CanonicalIdMap.ContainsKey(name) && ZoneTime.Find(name) is not null;

    /// <param name="current">The stored zone, which can have an older name.</param>
    internal static IEnumerable<(string Value, string Label)> List(string? current) =>
        Names.Value.Union(current is null ? [] : [current]).Order(StringComparer.Ordinal).Select(name => (name, name)).Prepend(("", "UTC"));

    /// <summary>Returns the user's zone under its name in the list; null for UTC.</summary>
    internal static string? Propose(HttpContext context) => ZoneTime.GetNames(context.Zone().Id).FirstOrDefault(Names.Value.Contains);
}
