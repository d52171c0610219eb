namespace Admin.Api.Dashboard.Backups;

internal sealed class BackupOptions
{
    internal const string SectionName = "Backups";

    /// <summary>The file in which the server command records its backups. Without it, the overview says nothing about backups.</summary>
    public string? StatusFile { get; set; }
}

/// <summary>Reads the file that the server command writes after each attempt to make a backup.</summary>
internal sealed partial class BackupStatusFile(IOptions<BackupOptions> options, TimeProvider time, ILogger<BackupStatusFile> logger)
{
    /// <summary>Returns the state of the backups; null if no file is configured.</summary>
    internal async Task<BackupStatus?> ReadAsync(CancellationToken cancellationToken)
    {
        if (options.Value.StatusFile is not { Length: > 0 } path)
            return null;

        try
        {
            var content = JsonSerializer.Deserialize<Content>(
                await File.ReadAllTextAsync(path, cancellationToken),
                JsonSerializerOptions.Web
            );
            return content is null ? BackupStatus.Unknown : new BackupStatus(time.GetUtcNow() - content.LastGood, content.Problem);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            Log.Unreadable(logger, path, exception.Message);
            return BackupStatus.Unknown;
        }
    }

    private sealed record Content(DateTimeOffset? LastGood, string? Problem);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The file {Path} of Backups:StatusFile can't be read: {Message}")]
        internal static partial void Unreadable(ILogger logger, string path, string message);
    }
}
