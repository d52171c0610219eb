using System.Diagnostics;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Releases;
using ProductPlatform.Bench.Results;
using ProductPlatform.Bench.Workloads;

namespace ProductPlatform.Bench;

/// <summary>Starts separate servers, runs all selected workloads in turn, and returns the results.</summary>
internal static class BenchRun
{
    internal static List<Workload> SelectWorkloads(BenchOptions options) =>
        (options.Against is null ? AllWorkloads.For(options) : ReleaseWorkloads.For(options))
            .Where(workload => options.Only.Split('|').Any(part => workload.Name.Contains(part, StringComparison.OrdinalIgnoreCase)))
            .Where(workload => workload.Goal is not null || !options.OnlyGoals)
            .ToList();

    internal static async Task<Run> RunAsync(
        List<Workload> workloads,
        BenchOptions options,
        string command,
        CancellationToken cancellationToken
    )
    {
        var started = Stopwatch.GetTimestamp();
        var at = DateTimeOffset.Now;
        await using var host = await PlatformHost.StartAsync(options);
        List<Row> rows = [];
        foreach (var workload in workloads)
        {
            cancellationToken.ThrowIfCancellationRequested();
            options.OnProgress(workload.Name);
            host.Options = workload.Goal is null ? options : options.ForGoals();
            var row = await MeasureAsync(workload, host);
            options.OnProgress($"  {row.Error ?? row.Describe()} {row.Goal} {row.Verdict}".TrimEnd());
            rows.Add(row);
        }

        return new Run(at, command, Stopwatch.GetElapsedTime(started), options, await Machine.ReadAsync(host.Servers), rows);
    }

    /// <summary>Runs a workload. If it fails, the other workloads still run.</summary>
    private static async Task<Row> MeasureAsync(Workload workload, PlatformHost host)
    {
        try
        {
            return new Row(workload.Name, workload.Unit, workload.Goal, workload.Limit, await workload.RunAsync(host), Error: null);
        }
        catch (Exception exception)
        {
            await host.StopAllExceptAsync();
            return new Row(
                workload.Name,
                workload.Unit,
                workload.Goal,
                workload.Limit,
                Measured: null,
                exception.Message.ReplaceLineEndings(" ").Trim()
            );
        }
    }
}
