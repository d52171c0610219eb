using System.Diagnostics;
using OpenTelemetry;

namespace ProductPlatform.Database.Credentials;

/// <summary>
/// Finds the writable server among several hosts. It asks each host separately twice a second, so a silent one doesn't delay the others.
/// While none is writable, connections stay with the last primary, because a replica can lack acknowledged changes.
/// </summary>
internal sealed partial class PrimaryFinder(DatabaseAddresses addresses, ILogger<PrimaryFinder> logger) : IDisposable
{
    private static readonly TimeSpan AskInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan SilentAfter = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan WaitInterval = TimeSpan.FromMilliseconds(50);

    private readonly Lock _lock = new();
    private readonly Dictionary<string, HostState> _states = [];
    private readonly Dictionary<string, string> _problems = [];
    private string? _primary;
    private volatile bool _isDisposed;

    /// <summary>From best to worst.</summary>
    private enum HostState
    {
        Writable,
        ReadOnly,
        Failed,
        Silent,
        NotAsked,
    }

    /// <summary>
    /// Returns the host for a new connection. While the primary is silent, the caller waits here, where it can continue with the next
    /// primary at once. The driver's wait for an answer can't be cancelled.
    /// </summary>
    /// <exception cref="DatabaseSilentException">The primary stayed silent, and no other host became writable.</exception>
    internal async ValueTask<DatabaseHost> FindAsync(CancellationToken cancellationToken)
    {
        var started = Stopwatch.GetTimestamp();
        do
        {
            var hosts = addresses.Get().Hosts;
            if ((hosts.Count == 1 ? hosts[0] : Choose(hosts)) is { } host)
                return host;

            await Task.Delay(WaitInterval, cancellationToken);
        } while (Stopwatch.GetElapsedTime(started) < MaxWait);

        throw new DatabaseSilentException();
    }

    public void Dispose() => _isDisposed = true;

    private DatabaseHost? Choose(IReadOnlyList<DatabaseHost> hosts)
    {
        lock (_lock)
        {
            // Watching starts here and not as a hosted service, because operator commands start none.
            foreach (var host in hosts.Where(host => _states.TryAdd(host.Name, HostState.NotAsked)))
            {
                using (ExecutionContext.SuppressFlow())
                    _ = Task.Run(() => WatchAsync(host.Name));
            }

            // Wait for all first answers. If several hosts are writable, all processes then choose the first of the list.
            var chosen = hosts.FirstOrDefault(host => host.Name == _primary);
            if (chosen is null && hosts.Any(host => _states[host.Name] == HostState.NotAsked))
                return null;

            var best = hosts.MinBy(host => _states[host.Name])!;
            if (_states[best.Name] == HostState.Writable && (chosen is null || _states[chosen.Name] != HostState.Writable))
            {
                chosen = best;
                SetPrimary(best.Name);
            }

            // A connection to a host that fails gives the caller the driver's error with the cause.
            chosen ??= best;
            return _states[chosen.Name] < HostState.Silent ? chosen : null;
        }
    }

    private async Task WatchAsync(string name)
    {
        while (!_isDisposed && addresses.Get().Hosts.FirstOrDefault(host => host.Name == name) is { } host)
        {
            var asking = AskAsync(host);
            await ((Task)asking).WaitAsync(SilentAfter).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            var isLate = !asking.IsCompleted;
            if (isLate)
                Report(name, HostState.Silent);

            // The timeout of a silent host is no answer.
            var state = await asking;
            Report(name, isLate && state == HostState.Failed ? HostState.Silent : state);
            await Task.Delay(AskInterval);
        }

        lock (_lock)
            _states.Remove(name);
    }

    private async Task<HostState> AskAsync(DatabaseHost host)
    {
        try
        {
            // These queries would displace the traces of requests.
            using var untraced = SuppressInstrumentationScope.Begin();
            return await host.IsWritableAsync() ? HostState.Writable : HostState.ReadOnly;
        }
        catch (Exception exception)
        {
            // Catch everything: the host must be asked again.
            lock (_lock)
            {
                if (_problems.GetValueOrDefault(host.Name) != exception.Message)
                    Log.Failed(logger, host.Name, exception.Message);
                _problems[host.Name] = exception.Message;
            }

            if (DatabaseFailure.HasRejectedCredentials(exception))
            {
                await addresses
                    .HandleRejectionAsync(host.ConnectionString, CancellationToken.None)
                    .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            }
            return HostState.Failed;
        }
    }

    private void Report(string name, HostState state)
    {
        lock (_lock)
        {
            // A promoted replica wins, because a primary that is cut off from its cluster still calls itself writable.
            if (state == HostState.Writable && _states[name] == HostState.ReadOnly)
                SetPrimary(name);
            _states[name] = state;
            if (state < HostState.Failed)
                _problems.Remove(name);
        }
    }

    private void SetPrimary(string name)
    {
        _primary = name;
        Log.Primary(logger, name);
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "The database host {Host} accepts writes. New connections use it.")]
        internal static partial void Primary(ILogger logger, string host);

        [LoggerMessage(LogLevel.Warning, "The database host {Host} can't be used: {Problem}")]
        internal static partial void Failed(ILogger logger, string host, string problem);
    }
}

internal sealed class DatabaseSilentException()
    : DbException("The primary database host doesn't answer, and no other host accepts writes.");
