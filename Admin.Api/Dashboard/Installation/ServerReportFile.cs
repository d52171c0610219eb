namespace Admin.Api.Dashboard.Installation;

internal sealed class ServerReportOptions
{
    internal const string SectionName = "ServerReport";

    /// <summary>The file in which the server command records the findings of <c>status</c>.</summary>
    public string? File { get; set; }
}

/// <summary>Reads the file that the server command writes every minute.</summary>
internal sealed partial class ServerReportFile(IOptions<ServerReportOptions> options, TimeProvider time, ILogger<ServerReportFile> logger)
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(15);

    private static readonly JsonSerializerOptions Json = new(JsonSerializerDefaults.Web)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Returns null if no file is configured, or if the server hasn't checked itself since its boot.</summary>
    internal async Task<ServerReport?> ReadAsync(CancellationToken cancellationToken)
    {
        if (options.Value.File is not { Length: > 0 } path || !File.Exists(path))
            return null;

        try
        {
            var now = time.GetUtcNow();
            if (JsonSerializer.Deserialize<Content>(await File.ReadAllTextAsync(path, cancellationToken), Json) is not { } content)
                return ServerReport.Unknown;
            return new ServerReport(now - content.LastCopy, now - content.Time < MaxAge ? content.Findings : ServerReport.Unknown.Findings);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or JsonException)
        {
            Log.Unreadable(logger, path, exception.Message);
            return ServerReport.Unknown;
        }
    }

    private sealed record Content(DateTimeOffset Time, ServerFinding[] Findings, DateTimeOffset? LastCopy = null);

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The file {Path} of ServerReport:File can't be read: {Message}")]
        internal static partial void Unreadable(ILogger logger, string path, string message);
    }
}
