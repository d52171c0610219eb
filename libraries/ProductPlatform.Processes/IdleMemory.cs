using System.Runtime.InteropServices;

namespace ProductPlatform.Processes;

public sealed class IdleMemoryOptions
{
    public const string SectionName = "IdleMemory";

    /// <summary>Whether a quiet process returns unused memory to the system. Requests wait meanwhile.</summary>
    public bool Enabled { get; set; } = true;
}

/// <summary>
/// Returns unused memory to the system when a process has become quiet after some work. .NET collects garbage only while a process
/// allocates, so an idle one would keep what an import has needed (docs/deploy/servers.md#idle-processes).
/// </summary>
internal sealed partial class IdleMemory(IOptions<IdleMemoryOptions> options, TimeProvider time, ILoggerFactory loggers) : BackgroundService
{
    /// <summary>The manual names this category, so it doesn't follow the namespace.</summary>
    private const string LogCategory = "ProductPlatform.ServiceDefaults.IdleMemory";

    private const long MiB = 1024 * 1024;

    /// <summary>What the polling of an idle process and a few requests allocate in an interval.</summary>
    private const long MaxQuietAllocation = 2 * MiB;

    /// <summary>A collection pauses all requests, so it runs only after this much growth.</summary>
    private const long MinGrowth = 12 * MiB;

    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(15);

    private static bool HasGlibc =>
        OperatingSystem.IsLinux() && !RuntimeInformation.RuntimeIdentifier.Contains("musl", StringComparison.Ordinal);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!options.Value.Enabled)
            return;

        var logger = loggers.CreateLogger(LogCategory);
        long allocated = 0;
        long releasedSize = 0;
        using var timer = new PeriodicTimer(Interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            var before = allocated;
            allocated = GC.GetTotalAllocatedBytes();
            if (allocated - before > MaxQuietAllocation || Environment.WorkingSet - releasedSize < MinGrowth)
                continue;

            var size = Environment.WorkingSet;
            var paused = GC.GetTotalPauseDuration();
            Release();
            var pause = GC.GetTotalPauseDuration() - paused;
            releasedSize = Environment.WorkingSet;
            Log.Released(logger, size / MiB, releasedSize / MiB, (long)pause.TotalMilliseconds);
        }
    }

    private static void Release()
    {
        // Objects with a finalizer survive the first collection. Pools also use finalizers to drop their old buffers.
        GC.Collect();
        GC.WaitForPendingFinalizers();
        GC.Collect(GC.MaxGeneration, GCCollectionMode.Aggressive, blocking: true, compacting: true);

        // The compiler, Brotli and the picture libraries allocate outside the heap of .NET.
        if (HasGlibc)
            _ = TrimNativeHeap(padding: 0);
    }

    [LibraryImport("libc", EntryPoint = "malloc_trim")]
    private static partial int TrimNativeHeap(nuint padding);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "Reduced the memory from {Before} to {After} MiB, with a pause of {Milliseconds} ms.")]
        internal static partial void Released(ILogger logger, long before, long after, long milliseconds);
    }
}
