using Admin.Data.Consistency;
using Admin.Worker.InternalApi;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Jobs;
using ProductPlatform.Database.Transactions;

namespace Admin.Worker.Consistency;

/// <summary>Compares Admin and Main at intervals, and repairs lost events. Each round is run by the replica that claims it.</summary>
internal sealed class ConsistencyJob(
    IServiceProvider services,
    IServiceScopeFactory scopes,
    ConsistencyMonitor monitor,
    IOptions<ConsistencyOptions> options,
    TimeProvider time
) : PeriodicJob(services, "consistency", firstRun: options.Value.Interval, options.Value.Interval)
{
    /// <summary>Slightly less than the interval, so that the next round is due although a timer can end early.</summary>
    private TimeSpan Pause => options.Value.Interval * 0.95;

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        monitor.Start(options.Value.Interval);
        return base.ExecuteAsync(stoppingToken);
    }

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        try
        {
            var store = scope.GetRequiredService<ConsistencyStore>();
            var id = Guid.CreateVersion7();
            var state = await store.ClaimAsync(id, options.Value.Interval, cancellationToken);
            monitor.Update(state);
            return state.Round == id ? await RunRoundAsync(scope, store, state, id, cancellationToken) : 0;
        }
        finally
        {
            monitor.ReportProblem();
        }
    }

    private async Task<int> RunRoundAsync(
        IServiceProvider scope,
        ConsistencyStore store,
        ConsistencyState state,
        Guid id,
        CancellationToken cancellationToken
    )
    {
        var round = new Round(await store.ReadDifferencesAsync(cancellationToken), time.GetUtcNow().UtcDateTime, options.Value.Repair);
        try
        {
            var running = scope.GetRequiredService<RoundRunner>().RunAsync(round, state, cancellationToken);
            while (await Task.WhenAny(running, Task.Delay(ConsistencyStore.ClaimTime / 3, time, CancellationToken.None)) != running)
                await RenewAsync(id, cancellationToken);

            if (await store.SaveAsync(id, await running, Pause, cancellationToken))
                monitor.CountRound(round);
            return round.Repaired.Values.Sum();
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            var reason = (exception as MainUnavailableException)?.Reason
                ?? "Search the log of Admin.Worker for 'consistency', and check its database.";
            await store.SaveFailureAsync(id, reason, Pause, cancellationToken);
            throw;
        }
        finally
        {
            monitor.ReportRepairs(round);
            monitor.Update(await store.ReadAsync(cancellationToken));
        }
    }

    /// <summary>Uses another context, because the round is using its own.</summary>
    private async Task RenewAsync(Guid id, CancellationToken cancellationToken)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var store = scope.ServiceProvider.GetRequiredService<ConsistencyStore>();
            await store.RenewAsync(id, cancellationToken);
            monitor.Update(await store.ReadAsync(cancellationToken));
        }
        catch (Exception exception) when (DatabaseFailure.IsUnusable(exception) || exception is OperationCanceledException)
        {
            // The round meets the same failure, or another replica takes over.
        }
    }
}
