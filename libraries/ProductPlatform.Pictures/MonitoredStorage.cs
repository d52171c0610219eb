using System.Security.Cryptography;
using Amazon.Runtime;
using Microsoft.Extensions.Logging;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Pictures;

/// <summary>Gives each operation of the configured storage a deadline, and logs its failures.</summary>
internal sealed partial class MonitoredStorage : IPictureStorage, IDisposable
{
    /// <summary>Includes all attempts and the transfer of the content, unlike the timeout of the AWS SDK.</summary>
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan CheckTimeout = TimeSpan.FromSeconds(2);
    private const string CheckFile = ".health";

    private readonly IPictureStorage _storage;
    private readonly string _place;
    private readonly ILogger _logger;
    private readonly LastingFailure _failure = new(TimeProvider.System);

    /// <summary>The size of the file that the health check must write; 0 unless a write has failed.</summary>
    private volatile int _probeBytes;

    public MonitoredStorage(IOptions<PictureOptions> options, ILogger<MonitoredStorage> logger)
    {
        _logger = logger;
        if (options.Value.Bucket is { } bucket)
        {
            var host = Uri.TryCreate(options.Value.Endpoint, UriKind.Absolute, out var endpoint) ? endpoint.Authority : "AWS";
            _storage = new BucketStorage(options.Value);
            _place = $"bucket '{bucket}' at {host} (Pictures:Bucket)";
        }
        else
        {
            var folder = options.Value.Folder ?? FolderStorage.DefaultFolder;
            _storage = new FolderStorage(folder);
            _place = $"folder '{folder}' (Pictures:Folder)";
        }
    }

    public async Task<Stream?> OpenAsync(string file, CancellationToken cancellationToken)
    {
        Stream? content = null;
        await RunAsync($"read {file}", async token => content = await _storage.OpenAsync(file, token), Timeout, cancellationToken);
        return content;
    }

    public async Task SaveAsync(string file, byte[] content, CancellationToken cancellationToken)
    {
        try
        {
            await RunAsync($"store {file}", token => _storage.SaveAsync(file, content, token), Timeout, cancellationToken);
        }
        catch (PictureStorageException)
        {
            // A smaller file can fit where this one didn't, so only the health check ends the failure.
            _probeBytes = Math.Max(_probeBytes, Math.Max(content.Length, _storage is FolderStorage ? FolderStorage.PhotoBytes : 1));
            throw;
        }
    }

    public Task DeleteAsync(string file, CancellationToken cancellationToken) =>
        RunAsync($"delete {file}", token => _storage.DeleteAsync(file, token), Timeout, cancellationToken);

    public void Dispose() => (_storage as IDisposable)?.Dispose();

    /// <summary>Tries to read. It tries to write only after a failed upload, because other processes may only be allowed to read.</summary>
    /// <exception cref="PictureStorageException">The storage doesn't work.</exception>
    internal Task CheckAsync() => RunAsync("pass the health check", ProbeAsync, CheckTimeout, CancellationToken.None);

    private async Task ProbeAsync(CancellationToken cancellationToken)
    {
        (_storage as FolderStorage)?.CheckFolder();
        (_storage as FolderStorage)?.CheckRoom();
        await using var content = await _storage.OpenAsync(CheckFile, cancellationToken);
        if (_probeBytes == 0)
            return;

        // A file system can compress zeros.
        await _storage.SaveAsync(CheckFile, RandomNumberGenerator.GetBytes(_probeBytes), cancellationToken);
        _probeBytes = 0;
        await _storage.DeleteAsync(CheckFile, cancellationToken);
    }

    private async Task RunAsync(
        string action,
        Func<CancellationToken, Task> operation,
        TimeSpan timeout,
        CancellationToken cancellationToken
    )
    {
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(timeout);
        var token = deadline.Token;
        try
        {
            // A network folder and the SDK's search for credentials can block without observing the token.
            await Task.Run(() => operation(token), token).WaitAsync(token);
            if (_probeBytes == 0 && _failure.End())
                Log.Recovered(_logger, _place);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything: the SDK also passes on the exceptions of the network, its XML parser and its credential providers.
            var cause = exception switch
            {
                _ when token.IsCancellationRequested => $"No complete response within {timeout.Seconds} seconds.",
                AmazonServiceException { ErrorCode: { } code } => $"{code}: {exception.Message}",
                _ => exception.GetBaseException().Message,
            };
            var level = _failure.Add($"{action} {cause}");
            Log.Failed(_logger, level, _place, action, cause);
            throw new PictureStorageException(
                $"The picture {_place} failed to {action}: {cause}",
                FolderStorage.IsFull(exception) || BucketStorage.IsFull(exception)
            );
        }
    }

    private static partial class Log
    {
        [LoggerMessage("The picture {Place} failed to {Action}: {Cause}")]
        internal static partial void Failed(ILogger logger, LogLevel level, string place, string action, string cause);

        [LoggerMessage(LogLevel.Information, "The picture {Place} has answered again.")]
        internal static partial void Recovered(ILogger logger, string place);
    }
}
