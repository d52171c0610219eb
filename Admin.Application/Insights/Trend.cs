using Admin.Languages;

namespace Admin.Application.Insights;

/// <summary>The sums of two periods of equal length, rendered by <c>_Trend</c>.</summary>
/// <param name="FirstDay">The day on which the counting began; null if nothing was counted yet.</param>
public sealed record Trend(long Value, long Before, ComparedPeriods Periods, DateOnly? FirstDay)
{
    public string? Tone =>
        Value == Before || Before == 0 ? null
        : Value > Before ? "good"
        : "bad";

    /// <summary>The change, such as "+12%"; null if the period before has nothing to compare with.</summary>
    public string? Change
    {
        get
        {
            if (Before == 0 || !Periods.HasWholeDay || BeginsTooLate)
                return null;

            var share = Math.Abs((double)(Value - Before) / Before).ToString("P0", PageCulture.Current);
            return Math.Sign(Value - Before) switch
            {
                > 0 => "+" + share,
                < 0 => "−" + share,
                _ => "±" + share,
            };
        }
    }

    public string Explanation
    {
        get
        {
            var before = Numbers.Format(Before);
            if (FirstDay > Periods.Before.To)
                return T("not counted yet in the period before");
            if (BeginsTooLate)
                return T("{0} in the period before, in which counting began", before);
            if (Before == 0)
                return T("none in the period before");
            if (!Periods.HasWholeDay)
                return T("so far; {0} in the whole period before", before);

            return Periods.IsRunning
                ? T("{0} without today, {1} on the same days of the period before", Numbers.Format(Value), before)
                : T("{0} in the period before", before);
        }
    }

    /// <summary>The first day is incomplete too.</summary>
    private bool BeginsTooLate => FirstDay >= Periods.Before.From;
}
