using System.Diagnostics;
using System.Globalization;

namespace ProductPlatform.Bench.Measuring;

/// <summary>Reads the processor time and memory of processes.</summary>
internal static class ProcessUsage
{
    private const double MiB = 1024 * 1024;
    private const double TicksPerSecond = 100;

    /// <summary>Returns the processor time of a process in seconds.</summary>
    internal static double CpuSeconds(int processId)
    {
        using var process = Process.GetProcessById(processId);
        return process.TotalProcessorTime.TotalSeconds;
    }

    /// <summary>Returns the processor time of this process and of its exited children in seconds.</summary>
    internal static double OwnCpuSeconds()
    {
        // utime, stime, cutime and cstime are fields 14 to 17. The second field, the name, can contain spaces (proc_pid_stat(5)).
        var stat = File.ReadAllText("/proc/self/stat");
        return stat[(stat.LastIndexOf(')') + 2)..].Split(' ').Skip(11).Take(4).Sum(ticks => long.Parse(ticks, CultureInfo.InvariantCulture))
            / TicksPerSecond;
    }

    internal static double ResidentMiB(int processId)
    {
        using var process = Process.GetProcessById(processId);
        return process.WorkingSet64 / MiB;
    }

    /// <summary>Returns the resident memory, with an equal part of each page that several processes share (proc_pid_smaps(5)).</summary>
    internal static double ProportionalMiB(int processId)
    {
        var line = File.ReadLines($"/proc/{processId}/smaps_rollup").First(line => line.StartsWith("Pss:", StringComparison.Ordinal));
        return long.Parse(line.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1], CultureInfo.InvariantCulture) / 1024.0;
    }

    /// <summary>Returns the peak resident memory since <see cref="ResetPeak"/>.</summary>
    internal static double PeakMiB(int processId)
    {
        using var process = Process.GetProcessById(processId);
        return process.PeakWorkingSet64 / MiB;
    }

    /// <summary>Resets the peak of the resident memory. Without permission, the peak since the start of the process remains.</summary>
    internal static void ResetPeak(int processId)
    {
        try
        {
            File.WriteAllText($"/proc/{processId}/clear_refs", "5");
        }
        catch (UnauthorizedAccessException)
        {
            // /proc can be read-only in a container.
        }
    }
}
