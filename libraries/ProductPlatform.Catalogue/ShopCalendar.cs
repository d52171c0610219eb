using System.Collections.Concurrent;

namespace ProductPlatform.Catalogue;

/// <summary>The days of the shop, for Insights, the weekly mail and the dates of imported sales.</summary>
public sealed class ShopCalendar(TimeZoneInfo zone)
{
    public static readonly ShopCalendar Utc = new(TimeZoneInfo.Utc);

    /// <summary>Each counted visit needs the calendar, and the search for an unknown zone reads files.</summary>
    private static readonly ConcurrentDictionary<string, ShopCalendar> Known = new();

    public TimeZoneInfo Zone => zone;

    /// <summary>A zone that this system doesn't know counts as UTC.</summary>
    public static ShopCalendar For(ShopIdentity shop) =>
        shop.TimeZone is null ? Utc : Known.GetOrAdd(shop.TimeZone, name => ZoneTime.Find(name) is { } found ? new(found) : Utc);

    public static async Task<ShopCalendar> ReadAsync(DbContext db, CancellationToken cancellationToken) =>
        For((await StoredShop.ReadAsync(db, cancellationToken)).Identity);

    /// <summary>Returns what the shop's clocks show.</summary>
    public DateTime GetNow(TimeProvider time) => ZoneTime.ToLocal(time.GetUtcNow().UtcDateTime, zone);

    public DateOnly GetToday(TimeProvider time) => DateOnly.FromDateTime(GetNow(time));

    public DateOnly GetDay(DateTime utc) => DateOnly.FromDateTime(ZoneTime.ToLocal(utc, zone));

    /// <summary>Returns the UTC time at which a day begins.</summary>
    public DateTime GetStart(DateOnly day) => ZoneTime.ToUtc(day.ToDateTime(TimeOnly.MinValue), zone);
}
