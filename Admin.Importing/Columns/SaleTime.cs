using System.Text.RegularExpressions;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Columns;

/// <summary>The values of the argument <c>dates</c>.</summary>
public enum DateOrder
{
    DayFirst,
    MonthFirst,
}

/// <summary>Reads the start or the end of a sale: a date, with or without a time and an offset.</summary>
internal static partial class SaleTime
{
    private const int MaxLength = 50;

    private static readonly string[] DayFirstFormats = ["d/M/yy", "d/M/yyyy", "d-M-yy", "d-M-yyyy"];
    private static readonly string[] MonthFirstFormats = ["M/d/yy", "M/d/yyyy", "M-d-yy", "M-d-yyyy"];
    private static readonly string[] ClearFormats =
    [
        .. "yyyy-M-d|yyyy/M/d|yyyy.M.d|yyyy年M月d日|d.M.yy|d.M.yyyy|d-MMM-yy|d-MMM-yyyy".Split('|'),
        .. "d MMM yyyy|d MMMM yyyy|MMM d, yyyy|MMMM d, yyyy".Split('|'),
    ];

    /// <summary>Returns the instant of each way to read a text; none if it is no date.</summary>
    /// <param name="isEnd">An end without a time, or at 00:00 without an offset, includes its whole day.</param>
    internal static IEnumerable<DateTimeOffset> Read(string text, DateOrder? order, ShopCalendar calendar, bool isEnd)
    {
        if (text.Length > MaxLength || Parts.Match(text) is not { Success: true } parts)
            yield break;

        var (clock, offset) = (parts.Groups["time"].Value, parts.Groups["offset"].Value);
        var time = TimeOnly.MinValue;
        if (clock.Length > 0 && !TimeOnly.TryParse(clock, CultureInfo.InvariantCulture, out time))
            yield break;

        foreach (var day in ReadDays(parts.Groups["date"].Value, order))
        {
            // Programs write the year 1 or 9999 for no limit, and these have no instant in every zone.
            if (day.Year is 1 or 9999)
                yield return day.Year == 1 ? DateTimeOffset.MinValue : DateTimeOffset.MaxValue;
            else if (offset.Length == 0)
                yield return ZoneTime.ToUtc(day.AddDays(isEnd && time == TimeOnly.MinValue ? 1 : 0).ToDateTime(time), calendar.Zone);
            else if (DateTimeOffset.TryParse($"{day:O}T{time:O}{ToIso(offset)}", CultureInfo.InvariantCulture, out var instant))
                yield return instant;
        }
    }

    private static string ToIso(string offset) => offset is "UTC" or "GMT" ? "Z" : offset;

    private static IEnumerable<DateOnly> ReadDays(string date, DateOrder? order) =>
        ReadDay(date, ClearFormats)
            .Concat(order == DateOrder.MonthFirst ? [] : ReadDay(date, DayFirstFormats))
            .Concat(order == DateOrder.DayFirst ? [] : ReadDay(date, MonthFirstFormats));

    private static DateOnly[] ReadDay(string date, string[] formats) =>
        DateOnly.TryParseExact(date, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? [day] : [];

    [GeneratedRegex(
        @"^(?<date>.+?)((T|,?\s+)(?<time>[0-9]{1,2}:[0-9:.]+(\s?[AaPp][Mm])?)\s*(?<offset>Z|UTC|GMT|[+-][0-9]{2}(:?[0-9]{2})?)?)?\z",
        RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex Parts { get; }
}
