using ProductPlatform.Database.Schema;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Database;

/// <summary>Reads a table until that succeeds, which makes the process ready. It also logs an unsupported setting of the server.</summary>
internal sealed partial class FirstReader<TContext>(
    IServiceScopeFactory scopes,
    FirstRead firstRead,
    TimeProvider time,
    ILogger<FirstReader<TContext>> logger
) : BackgroundService
    where TContext : DbContext
{
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(2);

    private readonly LastingFailure _failure = new(time);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!stoppingToken.IsCancellationRequested && !await TryReadAsync(stoppingToken))
        {
            firstRead.Record(hasSucceeded: false);
            await Task.Delay(RetryDelay, time, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task<bool> TryReadAsync(CancellationToken stoppingToken)
    {
        try
        {
            await using var scope = scopes.CreateAsyncScope();
            var db = scope.ServiceProvider.GetRequiredService<TContext>();

            // A connection proves too little: the database can be an empty or a foreign one, or the account can lack permissions.
            await db.Set<CommittedTransaction>().AnyAsync(stoppingToken);
            firstRead.Record(hasSucceeded: true);
            if (_failure.End())
                Log.Ready(logger);
            if (await ServerSettings.FindProblemAsync(db, stoppingToken) is { } problem)
                Log.Unsupported(logger, problem);
            return true;
        }
        catch (Exception exception)
        {
            // Catch everything: the next attempt can have other settings, and the stop of the process causes exceptions of many types.
            var cause = DatabaseCause.Describe(exception);
            var level = stoppingToken.IsCancellationRequested ? LogLevel.Debug : _failure.Add(cause);
            var message = exception.GetBaseException().Message;
            Log.NotReady(logger, level, cause, message);
            return false;
        }
    }

    private static partial class Log
    {
        [LoggerMessage("This process isn't ready until it can read its database: {Cause}. {Message}")]
        internal static partial void NotReady(ILogger logger, LogLevel level, string cause, string message);

        [LoggerMessage(LogLevel.Information, "This process has read its database.")]
        internal static partial void Ready(ILogger logger);

        [LoggerMessage(LogLevel.Critical, "{Problem}")]
        internal static partial void Unsupported(ILogger logger, string problem);
    }
}
