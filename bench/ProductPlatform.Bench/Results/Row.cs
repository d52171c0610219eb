using System.Globalization;
using ProductPlatform.Bench.Measuring;

namespace ProductPlatform.Bench.Results;

/// <summary>The result of a workload.</summary>
/// <param name="Measured">The measurement; null if the workload failed.</param>
/// <param name="Error">The error message; null if the workload succeeded.</param>
internal sealed record Row(string Name, string Unit, Goal? Goal, string Limit, Measurement? Measured, string? Error)
{
    /// <summary>Null without a goal or a measurement.</summary>
    public Verdict? Verdict => Measured is null ? null : Goal?.Judge(Measured.Figure, Measured.Variation);

    /// <summary>Returns the figure with its variation and unit.</summary>
    internal string Describe() =>
        Measured switch
        {
            null => "**failed**",
            { Variation: { } range } => $"{Round(Measured.Figure)} ({Round(range.Low)}–{Round(range.High)}) {Unit}",
            _ => $"{Round(Measured.Figure)} {Unit}",
        };

    private static string Round(double figure) =>
        figure.ToString(
            figure switch
            {
                >= 100 => "0",
                >= 10 => "0.0",
                _ => "0.00",
            },
            CultureInfo.InvariantCulture
        );
}

/// <summary>The results of a run.</summary>
internal sealed record Run(
    DateTimeOffset At,
    string Command,
    TimeSpan Took,
    BenchOptions Options,
    Machine Machine,
    IReadOnlyList<Row> Rows
);
