namespace ProductPlatform.Bench.Measuring;

/// <summary>The range in which the true value of a figure probably lies.</summary>
internal sealed record Variation(double Low, double High)
{
    private const double Deviations = 1.96;

    /// <summary>
    /// Returns the 95 % confidence interval of the median of several rounds, which needs no assumption about their distribution. With up
    /// to seven rounds, it reaches from the lowest to the highest.
    /// </summary>
    /// <returns>Null for a single round.</returns>
    internal static Variation? From(IEnumerable<double> rounds)
    {
        double[] sorted = [.. rounds.Order()];
        var skipped = (int)Math.Max(0, (sorted.Length - Deviations * Math.Sqrt(sorted.Length)) / 2);
        return sorted.Length < 2 ? null : new Variation(sorted[skipped], sorted[^(skipped + 1)]);
    }
}
