namespace ProductPlatform.Bench.Measuring;

/// <summary>The median, minimum and maximum of several rounds.</summary>
internal sealed record Spread(double Median, double Min, double Max)
{
    internal static double GetMedian(IEnumerable<double> values) => From(values.Select(value => (double?)value))!.Median;

    /// <returns>Null if no round has a value.</returns>
    internal static Spread? From(IEnumerable<double?> values)
    {
        double[] sorted = [.. values.OfType<double>().Order()];
        return sorted.Length == 0
            ? null
            : new Spread((sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2, sorted[0], sorted[^1]);
    }
}
