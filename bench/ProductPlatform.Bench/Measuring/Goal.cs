using System.Globalization;

namespace ProductPlatform.Bench.Measuring;

internal enum Verdict
{
    Met,
    Missed,

    /// <summary>The goal lies within the variation of the result.</summary>
    Undecided,
}

/// <summary>The goal of a workload, in its unit.</summary>
internal sealed record Goal(double Bound, bool IsMaximum)
{
    internal static Goal AtLeast(double bound) => new(bound, IsMaximum: false);

    internal static Goal AtMost(double bound) => new(bound, IsMaximum: true);

    internal Verdict Judge(double figure, Variation? variation)
    {
        double[] figures = variation is null ? [figure] : [figure, variation.Low, variation.High];
        if (figures.All(IsMet))
            return Verdict.Met;

        return figures.Any(IsMet) ? Verdict.Undecided : Verdict.Missed;
    }

    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{(IsMaximum ? "≤" : "≥")} {Bound:0.##}");

    private bool IsMet(double figure) => IsMaximum ? figure <= Bound : figure >= Bound;
}
