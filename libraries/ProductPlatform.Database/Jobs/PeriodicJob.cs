using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Threading.Channels;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Database.Jobs;

/// <summary>
/// Runs work in the background at intervals. No exception stops the process: the job tries again, and the gauge <c>jobs.overdue</c> grows
/// until it succeeds. A run that has done work or has failed gets a span.
/// </summary>
/// <param name="name">The name in logs, traces and metrics.</param>
/// <param name="firstRun">The time from the start of the process to the first run.</param>
/// <param name="interval">The pause between two runs.</param>
public abstract partial class PeriodicJob(IServiceProvider services, string name, TimeSpan firstRun, TimeSpan interval) : BackgroundService
{
    private const string TelemetryName = "ProductPlatform.Jobs";

    private static readonly ActivitySource Traces = new(TelemetryName);
    private static readonly TimeSpan MaxRetryDelay = TimeSpan.FromMinutes(15);

    private readonly TimeProvider _time = services.GetRequiredService<TimeProvider>();
    private readonly LastingFailure _failure = new(services.GetRequiredService<TimeProvider>());
    private readonly Channel<bool> _wakes = Channel.CreateBounded<bool>(1);

    /// <summary>When the first run after the last success was due, in UTC ticks.</summary>
    private long _dueTicks = long.MaxValue;

    /// <summary>Ends the pause before the next run.</summary>
    public void Wake() => _wakes.Writer.TryWrite(true);

    /// <summary>Does the work once, and returns the number of items. Its exceptions reach the caller.</summary>
    public async Task<int> RunOnceAsync(CancellationToken cancellationToken)
    {
        await using var scope = services.CreateAsyncScope();
        return await RunAsync(scope.ServiceProvider, cancellationToken);
    }

    /// <summary>Returns the number of items that it has worked on; 0 if it has only looked for work or measured.</summary>
    protected abstract Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken);

    /// <summary>Returns the pause after a successful run. <see cref="Timeout.InfiniteTimeSpan"/> waits for <see cref="Wake"/>.</summary>
    protected virtual TimeSpan GetPause(int items) => interval;

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var logger = services.GetRequiredService<ILoggerFactory>().CreateLogger(GetType());
        services
            .GetRequiredService<IMeterFactory>()
            .Create(TelemetryName)
            .CreateObservableGauge("jobs.overdue", MeasureOverdue, "s", "How long a background job has been due without succeeding.");

        var pause = Schedule(firstRun);
        while (await WaitAsync(pause, stoppingToken))
        {
            var started = _time.GetUtcNow();
            try
            {
                var items = await RunOnceAsync(stoppingToken);
                Trace(started, items, failure: null);
                if (_failure.End())
                    Log.Recovered(logger, name);
                pause = Schedule(GetPause(items));
            }
            catch (Exception exception)
            {
                // Catch everything: the next run tries again, and the stop of the process causes exceptions of many types.
                if (!stoppingToken.IsCancellationRequested)
                    Report(logger, started, exception);
                pause = interval < MaxRetryDelay ? interval : MaxRetryDelay;
            }
        }
    }

    private TimeSpan Schedule(TimeSpan pause)
    {
        Volatile.Write(ref _dueTicks, pause == Timeout.InfiniteTimeSpan ? long.MaxValue : (_time.GetUtcNow() + pause).UtcTicks);
        return pause;
    }

    /// <summary>Returns false if the process stops.</summary>
    private async Task<bool> WaitAsync(TimeSpan pause, CancellationToken stoppingToken)
    {
        using var timeout = new CancellationTokenSource(pause, _time);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, stoppingToken);
        await ((Task)_wakes.Reader.ReadAsync(either.Token).AsTask()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        return !stoppingToken.IsCancellationRequested;
    }

    /// <summary>The health check reports a database that is unavailable.</summary>
    private void Report(ILogger logger, DateTimeOffset started, Exception failure)
    {
        if (DatabaseFailure.IsUnavailable(failure) || failure.GetBaseException() is ConfigurationException)
        {
            Log.Waiting(logger, name, failure.GetBaseException().Message);
        }
        else if (_failure.Add(failure.Message) == LogLevel.Warning)
        {
            Log.Failed(logger, name, failure);
            Trace(started, items: 0, failure);
        }
    }

    /// <summary>The span is created afterward, because most runs find nothing to do.</summary>
    private void Trace(DateTimeOffset started, int items, Exception? failure)
    {
        if (items == 0 && failure is null)
            return;

        using var span = Traces.StartActivity($"job {name}", ActivityKind.Internal, parentContext: default, startTime: started);
        span?.SetTag("job.items", items).SetEndTime(_time.GetUtcNow().UtcDateTime);
        if (failure is not null)
            span?.SetStatus(ActivityStatusCode.Error).SetTag("error.type", failure.GetType().FullName);
    }

    private Measurement<double> MeasureOverdue() =>
        new(
            TimeSpan.FromTicks(Math.Max(0, _time.GetUtcNow().UtcTicks - Volatile.Read(ref _dueTicks))).TotalSeconds,
            new KeyValuePair<string, object?>("name", name)
        );

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Debug, "The job {Job} waits for the database: {Message}")]
        internal static partial void Waiting(ILogger logger, string job, string message);

        [LoggerMessage(LogLevel.Warning, "The job {Job} failed, and tries again.")]
        internal static partial void Failed(ILogger logger, string job, Exception failure);

        [LoggerMessage(LogLevel.Information, "The job {Job} works again.")]
        internal static partial void Recovered(ILogger logger, string job);
    }
}
