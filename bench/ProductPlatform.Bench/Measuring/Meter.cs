using System.Diagnostics;

namespace ProductPlatform.Bench.Measuring;

/// <summary>Measures the processor time and memory of processes, and the processor time of the load generator.</summary>
/// <param name="processes">Process IDs by name.</param>
internal sealed class Meter(IReadOnlyDictionary<string, int> processes)
{
    private readonly Dictionary<string, double> _cpu = processes.Keys.ToDictionary(name => name, _ => 0.0);
    private readonly Dictionary<string, double> _peak = processes.Keys.ToDictionary(name => name, _ => 0.0);
    private double _loadCpu;
    private double _seconds;
    private long _operations;

    /// <summary>Processor time per 1,000 operations in seconds, by process.</summary>
    internal IReadOnlyDictionary<string, double> CpuPerThousand =>
        _cpu.ToDictionary(process => process.Key, process => process.Value * 1000 / Math.Max(1, _operations));

    /// <summary>Peak resident memory in MiB, by process.</summary>
    internal IReadOnlyDictionary<string, double> PeakMemory => _peak;

    /// <summary>The share of the machine's processor time that the load generator used.</summary>
    internal double LoadShare => _seconds == 0 ? 0 : _loadCpu / (_seconds * Environment.ProcessorCount);

    /// <param name="load">Runs the load.</param>
    /// <param name="settle">
    /// Waits until the remaining work of the load is done. It counts for the processor time, but not for the throughput.
    /// </param>
    internal async Task<Sample> MeasureAsync(Func<Task<Sample>> load, Func<Task>? settle = null)
    {
        foreach (var process in processes.Values)
            ProcessUsage.ResetPeak(process);
        var before = processes.ToDictionary(process => process.Key, process => ProcessUsage.CpuSeconds(process.Value));
        var ownBefore = ProcessUsage.OwnCpuSeconds();
        var started = Stopwatch.GetTimestamp();
        var sample = await load();
        _seconds += Stopwatch.GetElapsedTime(started).TotalSeconds;
        _loadCpu += ProcessUsage.OwnCpuSeconds() - ownBefore;
        _operations += sample.Operations;
        if (settle is not null)
            await settle();
        foreach (var (name, process) in processes)
        {
            _cpu[name] += ProcessUsage.CpuSeconds(process) - before[name];
            _peak[name] = Math.Max(_peak[name], ProcessUsage.PeakMiB(process));
        }

        return sample;
    }
}
