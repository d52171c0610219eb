using Admin.Api.Languages;

namespace Admin.Api.Dashboard.Insights;

/// <summary>A sum and that of the period before, rendered by <c>_Trend</c>.</summary>
/// <param name="IsComparable">False if the counting began after the first day of the period before.</param>
internal sealed record Trend(long Value, long Before, bool IsComparable = true)
{
    internal string? Tone =>
        Value == Before || Before == 0 ? null
        : Value > Before ? "good"
        : "bad";

    /// <summary>The change, such as "+12%"; null if the period before has nothing to compare with.</summary>
    internal string? Change
    {
        get
        {
            if (Before == 0 || !IsComparable)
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

    internal string Explanation => Before == 0 ? T("none in the period before") : T("{0} in the period before", Numbers.Format(Before));
}
