namespace Admin.Importing.Fields;

/// <summary>The values of the argument <c>dates</c>.</summary>
public enum DateOrder
{
    DayFirst,
    MonthFirst,
}

/// <summary>Reads dates as people and spreadsheets write them.</summary>
internal static class WrittenDays
{
    private static readonly string[] DayFirstFormats = ["d/M/yy", "d/M/yyyy", "d-M-yy", "d-M-yyyy"];
    private static readonly string[] MonthFirstFormats = ["M/d/yy", "M/d/yyyy", "M-d-yy", "M-d-yyyy"];
    private static readonly string[] ClearFormats =
    [
        .. "yyyy-M-d|yyyy/M/d|yyyy.M.d|yyyy年M月d日|d.M.yy|d.M.yyyy|d-MMM-yy|d-MMM-yyyy".Split('|'),
        .. "d MMM yyyy|d MMMM yyyy|MMM d, yyyy|MMMM d, yyyy".Split('|'),
    ];

    /// <summary>Returns the day of each way to read a text; none if it is no date.</summary>
    internal static IEnumerable<DateOnly> Read(string date, DateOrder? order) =>
        ReadDay(date, ClearFormats)
            .Concat(order == DateOrder.MonthFirst ? [] : ReadDay(date, DayFirstFormats))
            .Concat(order == DateOrder.DayFirst ? [] : ReadDay(date, MonthFirstFormats));

    private static DateOnly[] ReadDay(string date, string[] formats) =>
        DateOnly.TryParseExact(date, formats, CultureInfo.InvariantCulture, DateTimeStyles.None, out var day) ? [day] : [];
}
