namespace Admin.Api.Dashboard.Graphics;

internal sealed record Bar(DateTime Begin, long Value)
{
    /// <summary>The number of days; 0 for an hour.</summary>
    internal int Days { get; init; }

    /// <summary>The value at the same place in the period before.</summary>
    internal long Before { get; init; }
}

/// <summary>The model of <c>_Chart</c>. Its texts are translated.</summary>
/// <param name="Name">What is counted, such as "Likes".</param>
/// <param name="Total">The sum as a text, such as "41 likes".</param>
/// <param name="EmptyText">Replaces a chart without values.</param>
internal sealed record BarChart(IReadOnlyList<Bar> Bars, string Name, string Total, string EmptyText)
{
    /// <summary>The height in pixels. The horizontal positions are percentages, so that the text has the same size on all screens.</summary>
    internal const int Height = 200;
    private const int Bottom = 24;
    private const int Top = 10;
    private const int MaxLabels = 8;

    internal bool HasComparison { get; } = Bars.Any(bar => bar.Before > 0);

    internal bool IsEmpty => !HasComparison && Bars.All(bar => bar.Value == 0);

    internal string Description =>
        Bars[^1].Days switch
        {
            0 => T("{0}, by hour", Total),
            1 => T("{0}, by day", Total),
            var days => T("{0}, {1} days in each bar", Total, days),
        };

    /// <summary>The heading of the column with the times.</summary>
    internal string Unit =>
        Bars[^1].Days switch
        {
            0 => T("Hour"),
            1 => T("Day"),
            _ => T("Period"),
        };

    /// <summary>The maximum of the scale: the next round number above the highest bar.</summary>
    internal long Scale { get; } = Round(Bars.Max(bar => Math.Max(bar.Value, bar.Before)));

    internal IEnumerable<long> Lines => Scale % 4 == 0 ? [0, Scale / 4, Scale / 2, Scale * 3 / 4, Scale] : [0, Scale / 2, Scale];

    internal double Step => 100.0 / Bars.Count;

    internal double Left(int index) => index * Step;

    internal double X(int index) => Left(index) + Step * 0.14;

    internal double BarWidth => Step * 0.72;

    internal double Y(long value) => Top + (Height - Top - Bottom) * (1 - (double)value / Scale);

    internal bool HasLabel(int index) => (Bars.Count - 1 - index) % LabelStep == 0;

    internal bool HasFewLabel(int index) => (Bars.Count - 1 - index) % (2 * LabelStep) == 0;

    private int LabelStep => Math.Max(1, (Bars.Count + MaxLabels - 1) / MaxLabels);

    internal static string Short(Bar bar) =>
        bar.Begin.ToString(
            (bar.Days == 0, ViewerCulture.ForNames.DateTimeFormat) switch
            {
                (true, { ShortTimePattern: var pattern }) => pattern.Contains("tt", StringComparison.Ordinal) ? "h tt" : pattern,
                (false, { MonthDayPattern: var pattern }) => pattern.Replace("MMMM", "MMM", StringComparison.Ordinal),
            },
            ViewerCulture.ForNames
        );

    internal static string Long(Bar bar) =>
        bar.Days switch
        {
            0 => Times.Moment(bar.Begin),
            1 => $"{bar.Begin.ToString("ddd", ViewerCulture.ForNames)} {Times.Date(bar.Begin)}",
            var days => $"{Times.Date(bar.Begin)} – {Times.Date(bar.Begin.AddDays(days - 1))}",
        };

    internal static string Number(double value) => value.ToString("0.##", CultureInfo.InvariantCulture);

    private static long Round(long highest)
    {
        long[] steps = [4, 8, 12, 20, 40, 60, 80, 100];
        for (long factor = 1; ; factor *= 10)
        {
            if (steps.Select(step => step * factor).FirstOrDefault(step => step >= highest) is var found and > 0)
                return found;
        }
    }
}
