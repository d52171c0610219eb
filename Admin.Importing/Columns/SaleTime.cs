using System.Text.RegularExpressions;
using Admin.Importing.Fields;
using ProductPlatform.Catalogue;

namespace Admin.Importing.Columns;

/// <summary>Reads the start or the end of a sale: a date, with or without a time and an offset.</summary>
internal static partial class SaleTime
{
    private const int MaxLength = 50;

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

        foreach (var day in WrittenDays.Read(parts.Groups["date"].Value, order))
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

    [GeneratedRegex(
        @"^(?<date>.+?)((T|,?\s+)(?<time>[0-9]{1,2}:[0-9:.]+(\s?[AaPp][Mm])?)\s*(?<offset>Z|UTC|GMT|[+-][0-9]{2}(:?[0-9]{2})?)?)?\z",
        RegexOptions.ExplicitCapture,
        5000
    )]
    private static partial Regex Parts { get; }
}
