using NodaTime;
using ProductPlatform.Catalogue;

namespace Admin.Api.Dashboard.Lists;

/// <summary>A year, a month or a day in a URL: <c>on=2026</c>, <c>on=2026-11</c> or <c>on=2026-11-28</c>.</summary>
/// <param name="End">The first day after the period.</param>
internal readonly record struct Period(string Text, DateOnly Start, DateOnly End)
{
    internal const string Name = "on";

    internal static Period? Parse(string text) =>
        ParseStart(text, "yyyy") is { } year ? new Period(text, year, year.AddYears(1))
        : ParseStart(text, "yyyy-MM") is { } month ? new Period(text, month, month.AddMonths(1))
        : ParseStart(text, "yyyy-MM-dd") is { } day ? new Period(text, day, day.AddDays(1))
        : null;

    /// <summary>Returns the UTC times of the period in a time zone; the end is exclusive.</summary>
    internal (DateTime Start, DateTime End) ToUtc(DateTimeZone zone) =>
        (ZoneTime.ToUtc(Start.ToDateTime(TimeOnly.MinValue), zone), ZoneTime.ToUtc(End.ToDateTime(TimeOnly.MinValue), zone));

    /// <summary>Rejects years that can't be converted between time zones.</summary>
    private static DateOnly? ParseStart(string text, string format) =>
        DateOnly.TryParseExact(text, format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var date)
        && date.Year is > 1900 and < 9000
            ? date
            : null;
}
