using NodaTime;

namespace ProductPlatform.Catalogue;

/// <summary>The days of the shop, for Insights, the weekly mail and the dates of imported sales.</summary>
public sealed class ShopCalendar(DateTimeZone zone)
{
    public static readonly ShopCalendar Utc = new(DateTimeZone.Utc);

    public DateTimeZone Zone => zone;

    /// <summary>An unknown zone counts as UTC.</summary>
    public static ShopCalendar For(ShopIdentity shop) => shop.TimeZone is { } name && ZoneTime.Find(name) is { } found ? new(found) : Utc;

    /// <summary>Returns what the shop's clocks show.</summary>
    public DateTime GetNow(TimeProvider time) => ZoneTime.ToLocal(time.GetUtcNow().UtcDateTime, zone);

    public DateOnly GetToday(TimeProvider time) => DateOnly.FromDateTime(GetNow(time));

    public DateOnly GetDay(DateTime utc) => DateOnly.FromDateTime(ZoneTime.ToLocal(utc, zone));

    /// <summary>Returns the UTC time at which a day begins.</summary>
    public DateTime GetStart(DateOnly day) => ZoneTime.ToUtc(day.ToDateTime(TimeOnly.MinValue), zone);

    /// <summary>Returns the UTC time that stands for a typed date. It stays on this day if the shop gets a nearby time zone.</summary>
    public DateTime GetNoon(DateOnly day) => ZoneTime.ToUtc(day.ToDateTime(new TimeOnly(12, 0)), zone);
}
