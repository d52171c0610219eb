using Microsoft.Extensions.Primitives;

namespace ProductPlatform.Database.Credentials;

/// <summary>
/// Provides the address of the database from the first complete source: the secret, with missing values from SQL_*; SQL_* alone; the
/// connection string. It reads changed settings immediately. It reads the secret before other services start, then at regular intervals,
/// and immediately when the server rejects the credentials.
/// </summary>
internal sealed partial class DatabaseAddresses(
    string connectionName,
    DatabaseSecret secret,
    IConfiguration configuration,
    IOptions<DatabaseSecretOptions> options,
    TimeProvider time,
    ILogger<DatabaseAddresses> logger
) : BackgroundService
{
    /// <summary>The shortest time between two reads after rejections, so that a wrong password doesn't cause too many calls.</summary>
    private static readonly TimeSpan MinRejectionInterval = TimeSpan.FromMilliseconds(500);

    private readonly SemaphoreSlim _semaphore = new(1, 1);

    /// <summary>Connection strings that the server has rejected.</summary>
    private readonly HashSet<string> _rejected = new(StringComparer.Ordinal);

    private volatile bool _isSecretRead;
    private volatile DatabaseAddress? _fromSecret;
    private volatile SettingsAddress? _fromSettings;
    private volatile string? _loggedProblem;
    private string? _secretProblem;
    private long? _lastRejection;

    /// <summary>Returns the current address. Only the first call can wait for the secret, and a host makes that call before it serves
    /// requests.</summary>
    /// <exception cref="ConfigurationException">No database is configured, or a setting is invalid.</exception>
    internal DatabaseAddress Get()
    {
        if (!_isSecretRead)
            RunExclusiveAsync(ReadSecretAsync, CancellationToken.None).GetAwaiter().GetResult();
        return _fromSecret ?? GetFromSettings();
    }

    /// <summary>Validates the settings, unless a secret can complete them. It doesn't read the secret.</summary>
    /// <exception cref="ConfigurationException">No database is configured, or a setting is invalid.</exception>
    internal void ValidateSettings()
    {
        if (secret.Name is null)
            ReadSettings();
    }

    /// <summary>Looks for newer credentials after the server has rejected the used ones. Concurrent calls cause one read.</summary>
    internal Task HandleRejectionAsync(string rejected, CancellationToken cancellationToken) =>
        Get() is var used && used.Hosts.Any(host => host.ConnectionString == rejected)
            ? RunExclusiveAsync(token => ReplaceAsync(used.ConnectionString, token), cancellationToken)
            : Task.CompletedTask;

    /// <summary>Logs a problem with the server, unless it was the last one logged.</summary>
    internal void ReportProblem(string problem)
    {
        if (Interlocked.Exchange(ref _loggedProblem, problem) != problem)
            Log.Unusable(logger, problem);
    }

    /// <summary>Resets the logged problem after a connection was opened.</summary>
    internal void ClearProblem() => _loggedProblem = null;

    public override async Task StartAsync(CancellationToken cancellationToken)
    {
        await RunExclusiveAsync(ReadSecretAsync, cancellationToken);
        try
        {
            Get();
        }
        catch (ConfigurationException exception)
        {
            // The process keeps running, because the settings may be added later. Until then it is unhealthy.
            Log.Unconfigured(logger, exception.Message);
        }

        await base.StartAsync(cancellationToken);
    }

    public override void Dispose()
    {
        _semaphore.Dispose();
        base.Dispose();
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (true)
        {
            await Task.Delay(_secretProblem is null ? options.Value.RefreshInterval : options.Value.RetryInterval, time, stoppingToken);
            await RunExclusiveAsync(ReadSecretAsync, stoppingToken);
        }
    }

    private async Task ReplaceAsync(string rejected, CancellationToken cancellationToken)
    {
        var used = Get();
        var isTooEarly = _lastRejection is { } last && time.GetElapsedTime(last) < MinRejectionInterval;
        if (rejected != used.ConnectionString || isTooEarly)
            return;

        if (_fromSecret is not null)
        {
            _rejected.Add(rejected);
            await ReadSecretAsync(cancellationToken);
        }

        if (rejected == Get().ConnectionString)
        {
            ReportProblem(
                $"The server rejects the user or the password from {used.Source}. "
                    + "Correct them there or on the server. No restart is needed."
            );
        }

        _lastRejection = time.GetTimestamp();
    }

    /// <summary>
    /// Uses the first version of the secret that the server hasn't rejected. During a rotation, the server may accept the next or the
    /// previous password instead of the current one. If the secret can't be read, the last address from it stays in use.
    /// </summary>
    private async Task ReadSecretAsync(CancellationToken cancellationToken)
    {
        var (current, problem) = await secret.ReadAsync(DatabaseSecret.Current, cancellationToken);
        if (problem is not null && problem != _secretProblem)
            Log.SecretNotUsed(logger, secret.Name!, secret.Region, problem);
        (_secretProblem, _isSecretRead) = (problem, true);
        if (current is null)
            return;

        var usable = current;
        if (_rejected.Contains(current.ConnectionString) && (usable = await FindAlternativeAsync(cancellationToken)) is null)
        {
            // Try all versions again.
            _rejected.Clear();
            usable = current;
        }

        if (usable.ConnectionString != _fromSecret?.ConnectionString)
            Log.Source(logger, usable.Source);
        _fromSecret = usable;
    }

    private async Task<DatabaseAddress?> FindAlternativeAsync(CancellationToken cancellationToken)
    {
        foreach (var stage in DatabaseSecret.Alternatives)
        {
            var (address, _) = await secret.ReadAsync(stage, cancellationToken);
            if (address is not null && !_rejected.Contains(address.ConnectionString))
                return address;
        }

        return null;
    }

    /// <summary>Returns the address from SQL_* or the connection string. If they become invalid, the last address stays in use.</summary>
    private DatabaseAddress GetFromSettings()
    {
        var last = _fromSettings;
        if (last is { Changed.HasChanged: false })
            return last.Address;

        // Get the token first, so that a change during the read causes another read.
        var changed = configuration.GetReloadToken();
        var address = last?.Address;
        try
        {
            address = ReadSettings();
        }
        catch (ConfigurationException exception) when (address is not null)
        {
            Log.Unconfigured(logger, exception.Message);
        }

        if (address.ConnectionString != last?.Address.ConnectionString)
            Log.Source(logger, address.Source);
        _fromSettings = new SettingsAddress(address, changed);
        return address;
    }

    private DatabaseAddress ReadSettings()
    {
        var values = new DatabaseValues(configuration);
        if (values.Missing.Count == 0)
            return new DatabaseAddress(values.ToConnection(), "SQL_*", configuration);

        var missing = string.Join(", ", values.Missing.Select(value => value.Setting));
        if (configuration.GetConnectionString(connectionName) is { } connectionString && !string.IsNullOrWhiteSpace(connectionString))
        {
            if (!values.IsEmpty)
                Log.SettingsIncomplete(logger, missing);
            return DatabaseAddress.Parse(connectionString, $"ConnectionStrings__{connectionName}", configuration);
        }

        throw new ConfigurationException(
            $"No database is configured. Set ConnectionStrings__{connectionName}, "
                + $"or SQL_HOST, SQL_USER, SQL_PASSWORD and SQL_DATABASE{(values.IsEmpty ? "" : $" (missing: {missing})")}, "
                + "or set SECRET_NAME to the name of a secret in AWS Secrets Manager"
                + $"{(_secretProblem is null ? "" : $" ('{secret.Name}' can't be used: {_secretProblem})")}."
        );
    }

    private async Task RunExclusiveAsync(Func<CancellationToken, Task> action, CancellationToken cancellationToken)
    {
        await _semaphore.WaitAsync(cancellationToken);
        try
        {
            await action(cancellationToken);
        }
        finally
        {
            _semaphore.Release();
        }
    }

    private sealed record SettingsAddress(DatabaseAddress Address, IChangeToken Changed);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "New database connections use {Source}.")]
        internal static partial void Source(ILogger logger, string source);

        [LoggerMessage(LogLevel.Error, "{Problem}")]
        internal static partial void Unconfigured(ILogger logger, string problem);

        [LoggerMessage(LogLevel.Error, "The database server can't be used. {Problem}")]
        internal static partial void Unusable(ILogger logger, string problem);

        [LoggerMessage(
            LogLevel.Warning,
            "The secret '{Secret}' ({Region}) can't be used: {Problem}. If there is no secret, set SECRET_NAME to an empty value."
        )]
        internal static partial void SecretNotUsed(ILogger logger, string secret, string region, string problem);

        [LoggerMessage(LogLevel.Warning, "The SQL_* settings are ignored because some are missing. Set {Missing}.")]
        internal static partial void SettingsIncomplete(ILogger logger, string missing);
    }
}
