using System.Diagnostics;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Decides when faults happen.</summary>
internal sealed class FaultSchedule(FaultLog log) : IDisposable
{
    internal static readonly TimeSpan Frozen = TimeSpan.FromSeconds(4);

    /// <summary>Greater than the number of schedules.</summary>
    private const int MaxConcurrentFaults = 32;

    private readonly SemaphoreSlim _slots = new(MaxConcurrentFaults);

    internal static string Killed(string name) => $"{name} killed";

    internal static string Stopped(string name) => $"{name} stopped and continued";

    /// <summary>Repeats a fault at random intervals. If a fault takes longer than the interval, the next one follows immediately.</summary>
    internal async Task RepeatAsync(TimeSpan about, Random random, Func<int, Task> fault, CancellationToken stopping)
    {
        var due = PauseAsync(about, random, stopping);
        for (var number = 0; await due; number++)
        {
            due = PauseAsync(about, random, stopping);
            await RunAsync(1, () => fault(number), stopping);
        }
    }

    /// <summary>Waits for the running faults, then runs this one alone, so that only its effect is measured.</summary>
    internal Task RunAloneAsync(Func<Task> fault, CancellationToken stopping) => RunAsync(MaxConcurrentFaults, fault, stopping);

    public void Dispose() => _slots.Dispose();

    /// <summary>Kills and restarts a process, or sometimes freezes it for a few seconds.</summary>
    internal async Task DisturbAsync(IFaultTarget victim, string name, int number, Random random, CancellationToken stopping)
    {
        if (log.IsDue(Stopped(name), number))
        {
            await victim.FreezeAsync();
            await PauseAsync(Frozen, random, stopping);
            await victim.ResumeAsync();
            log.Count(Stopped(name));
        }
        else
        {
            await victim.KillAsync();
            log.Count(Killed(name));
            await victim.StartAsync();
        }
    }

    /// <returns>False if the run has ended.</returns>
    internal static async Task<bool> PauseAsync(TimeSpan about, Random random, CancellationToken stopping)
    {
        await Task.Delay(about * (0.5 + random.NextDouble()), stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return !stopping.IsCancellationRequested;
    }

    /// <returns>False if the condition was not true in time.</returns>
    internal static async Task<bool> WaitUntilAsync(Func<Task<bool>> condition, TimeSpan timeout, CancellationToken stopping)
    {
        var started = Stopwatch.GetTimestamp();
        while (!stopping.IsCancellationRequested && (timeout == Timeout.InfiniteTimeSpan || Stopwatch.GetElapsedTime(started) < timeout))
        {
            if (await condition())
                return true;
            await Task.Delay(200, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        return false;
    }

    private async Task RunAsync(int slots, Func<Task> fault, CancellationToken stopping)
    {
        for (var taken = 0; taken < slots; taken++)
            await _slots.WaitAsync(CancellationToken.None);
        try
        {
            if (!stopping.IsCancellationRequested)
                await fault();
        }
        finally
        {
            _slots.Release(slots);
        }
    }
}
