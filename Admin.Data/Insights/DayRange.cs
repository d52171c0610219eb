using System.Globalization;

namespace Admin.Data.Insights;

/// <summary>Days of the shop's calendar. Both ends are included.</summary>
public readonly record struct DayRange(DateOnly From, DateOnly To)
{
    public const int DefaultLength = 30;

    private const string Format = "yyyy-MM-dd";

    /// <summary>The clocks of two time zones differ by up to 26 hours.</summary>
    private const int MaxDaysAhead = 2;

    /// <summary>
    /// The last day whose stored sums belong to the range. After a change of the shop's time zone, sums can have a day that hasn't begun
    /// there. They count for today until it has.
    /// </summary>
    public DateOnly LastStored => HasToday ? To.AddDays(MaxDaysAhead) : To;

    public int Length => To.DayNumber - From.DayNumber + 1;

    /// <summary>The range of the same length that ends on the day before this one.</summary>
    public DayRange Previous => EndingOn(From.AddDays(-1), Length);

    private bool HasToday { get; init; }

    /// <summary>Returns a range of past days. For one that includes today, use <see cref="EndingToday"/>.</summary>
    public static DayRange EndingOn(DateOnly last, int length) => new(last.AddDays(1 - length), last);

    public static DayRange EndingToday(DateOnly today, int length) => EndingOn(today, length).AsOf(today);

    /// <summary>Returns the range as it is read on a day. See <see cref="LastStored"/>.</summary>
    public DayRange AsOf(DateOnly today) => this with { HasToday = From <= today && today <= To };

    /// <summary>Without an end, the range ends today. Without a beginning, it has the default length.</summary>
    public static DayRange Complete(DateOnly? from, DateOnly? to, DateOnly today)
    {
        var last = to ?? today;
        return (from is { } first ? new DayRange(first, last) : EndingOn(last, DefaultLength)).AsOf(today);
    }

    /// <returns>Null unless the text is a day such as 2026-12-26. Its year leaves room to calculate with it.</returns>
    public static DateOnly? ParseDay(string? text) =>
        DateOnly.TryParseExact(text, Format, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
        && day.Year is >= 1900 and < 3000
            ? day
            : null;

    public static string ToText(DateOnly day) => day.ToString(Format, CultureInfo.InvariantCulture);
}
