using System.Globalization;

namespace Admin.Data.Insights;

/// <summary>Days of the shop's calendar. Both ends are included.</summary>
public readonly record struct DayRange(DateOnly From, DateOnly To)
{
    public const int DefaultLength = 30;

    private const string Format = "yyyy-MM-dd";

    public int Length => To.DayNumber - From.DayNumber + 1;

    /// <summary>The range of the same length that ends on the day before this one.</summary>
    public DayRange Previous => EndingOn(From.AddDays(-1), Length);

    public static DayRange EndingOn(DateOnly last, int length) => new(last.AddDays(1 - length), last);

    /// <summary>Without an end, the range ends today. Without a beginning, it has the default length.</summary>
    public static DayRange Complete(DateOnly? from, DateOnly? to, DateOnly today)
    {
        var last = to ?? today;
        return from is { } first ? new DayRange(first, last) : EndingOn(last, DefaultLength);
    }

    /// <returns>Null unless the text is a day such as 2026-12-26. Its year leaves room to calculate with it.</returns>
    public static DateOnly? ParseDay(string? text) =>
        DateOnly.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 1900 and < 3000
            ? day
            : null;

    public static string ToText(DateOnly day) => day.ToString(Format, CultureInfo.InvariantCulture);
}
