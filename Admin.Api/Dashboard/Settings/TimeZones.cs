using NodaTime.TimeZones;

namespace Admin.Api.Dashboard.Settings;

/// <summary>The time zones that a shop or a user can choose, by their IANA names.</summary>
internal static class TimeZones
{
    private static readonly TzdbDateTimeZoneSource Source = TzdbDateTimeZoneSource.Default;
    private static readonly string[] Names = [.. Source.ZoneLocations!.Select(place => place.ZoneId)];

    /// <param name="current">The stored zone, which can have an older name.</param>
    internal static IEnumerable<(string Value, string Label)> List(string? current) =>
        Names.Union(current is null ? [] : [current]).Order(StringComparer.Ordinal).Select(name => (name, name)).Prepend(("", "UTC"));

    /// <summary>Returns the user's zone under its name in the list; null for UTC.</summary>
    internal static string? Propose(HttpContext context)
    {
        var name = (context.ChosenZone() ?? context.BrowserZone()).Id;
        var current = Source.CanonicalIdMap[name];
        return Source.Aliases[current].Prepend(current).Prepend(name).FirstOrDefault(Names.Contains);
    }
}
