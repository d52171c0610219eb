using System.Globalization;
using System.Text;
using ProductPlatform.Bench.Measuring;

namespace ProductPlatform.Bench.Results;

/// <summary>Formats the results of a run as Markdown tables.</summary>
internal static class Markdown
{
    internal static string Write(Run run)
    {
        var machine = run.Machine;
        var text = new StringBuilder()
            .AppendLine(CultureInfo.InvariantCulture, $"# Measured on {run.At:yyyy-MM-dd}")
            .AppendLine()
            .AppendLine(
                CultureInfo.InvariantCulture,
                $"`{run.Command}`: the platform and its baseline in turn, {run.Options.ForGoals()} for a goal and {run.Options} for other workloads, {BenchOptions.Connections} connections; commit {machine.Commit}, {run.Took.TotalMinutes:0.0} minutes."
            )
            .AppendLine()
            .AppendLine(
                CultureInfo.InvariantCulture,
                $"{machine.Processors} × {machine.Processor}, {machine.MemoryGiB:0.0} GiB; {machine.OperatingSystem}; {machine.DotNet}; database {machine.Database}; {machine.Broker}; {machine.Load}."
            );
        if (run.Options.Quick)
            text.AppendLine().AppendLine("**This is a quick run, which only tests the harness. Its figures are meaningless.**");

        Section(text, "Goals");
        Line(text, "workload", "baseline", "result", "goal", "verdict");
        Line(text, "---", "---", "---:", "---:", "---");
        foreach (var row in run.Rows.Where(row => row.Goal is not null))
            Line(text, row.Name, row.Limit, row.Describe(), $"{row.Goal}", $"{row.Verdict}".ToLowerInvariant());

        Section(text, "Measurements");
        Line(text, "workload", "operations/s", "p50 ms", "p99 ms", "baseline", "baseline/s", "result", "load's share");
        Line(text, "---", "---:", "---:", "---:", "---", "---:", "---:", "---:");
        foreach (var row in run.Rows)
            Figures(text, row);

        Section(text, "Processor time per 1,000 operations, s");
        Processes(text, run, "baseline", measured => measured.Cpu, measured => measured.LimitCpu, "0.000");
        Section(text, "Peak resident memory under load, MiB");
        Processes(text, run, null, measured => measured.PeakMemory, _ => null, "0");

        var notes = run.Rows.Where(row => row.Error is not null || row.Measured!.Notes.Count > 0).ToList();
        if (notes.Count > 0)
        {
            Section(text, "Notes");
            foreach (var row in notes)
                text.AppendLine(CultureInfo.InvariantCulture, $"- {row.Name}: {row.Error ?? string.Join("; ", row.Measured!.Notes)}.");
        }

        return text.ToString();
    }

    private static void Section(StringBuilder text, string title) =>
        text.AppendLine().AppendLine(CultureInfo.InvariantCulture, $"## {title}").AppendLine();

    private static void Figures(StringBuilder text, Row row)
    {
        if (row.Measured is not { } measured)
        {
            Line(text, row.Name, "", "", "", row.Limit, "", row.Describe(), "");
            return;
        }

        Line(
            text,
            row.Name,
            Range(measured.Throughput, "N0"),
            Range(measured.P50, "0.0"),
            Range(measured.P99, "0.0"),
            row.Limit,
            Range(measured.LimitThroughput, "N0"),
            row.Describe(),
            measured.LoadShare is { } share ? share.ToString("P0", CultureInfo.InvariantCulture) : ""
        );
    }

    private static void Processes(
        StringBuilder text,
        Run run,
        string? last,
        Func<Measurement, IReadOnlyDictionary<string, double>> figures,
        Func<Measurement, double?> lastFigure,
        string format
    )
    {
        var rows = run.Rows.Where(row => row.Measured is { } measured && figures(measured).Count > 0).ToList();
        string[] processes = [.. rows.SelectMany(row => figures(row.Measured!).Keys).Distinct()];
        string[] heads = ["workload", .. processes, .. last is null ? Array.Empty<string>() : [last]];
        Line(text, heads);
        Line(text, [.. heads.Select((_, column) => column == 0 ? "---" : "---:")]);
        foreach (var row in rows)
        {
            IEnumerable<double?> values = processes.Select(process =>
                figures(row.Measured!).TryGetValue(process, out var value) ? value : (double?)null
            );
            if (last is not null)
                values = values.Append(lastFigure(row.Measured!));
            Line(text, [row.Name, .. values.Select(value => value?.ToString(format, CultureInfo.InvariantCulture) ?? "")]);
        }
    }

    /// <summary>Returns the median and, for several rounds, the minimum and maximum.</summary>
    private static string Range(Spread? spread, string format)
    {
        if (spread is null)
            return "";
        var median = spread.Median.ToString(format, CultureInfo.InvariantCulture);
        return spread.Min.Equals(spread.Max)
            ? median
            : string.Create(
                CultureInfo.InvariantCulture,
                $"{median} ({spread.Min.ToString(format, CultureInfo.InvariantCulture)}–{spread.Max.ToString(format, CultureInfo.InvariantCulture)})"
            );
    }

    private static void Line(StringBuilder text, params string[] cells) =>
        text.AppendLine(CultureInfo.InvariantCulture, $"| {string.Join(" | ", cells)} |");
}
