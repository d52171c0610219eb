using System.Text.RegularExpressions;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>Finds the line in the console log of a program that says why the program has ended.</summary>
internal static partial class ErrorLine
{
    private const int TimeoutMilliseconds = 1000;

    // If the orchestrator misses an event of the program, the log arrives only after its next refresh, which runs every 30 seconds.
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(45);

    /// <summary>Returns the line; null if the log has none.</summary>
    public static async Task<string?> ReadAsync(ResourceLoggerService logs, IResource resource, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ReadTimeout);
        List<LogLine> lines = [];
        try
        {
            await foreach (var batch in logs.GetAllAsync(resource).WithCancellation(timeout.Token))
                lines.AddRange(batch);
        }
        catch (Exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything, because an exception would stop the AppHost. The orchestrator can fail to respond, and it refuses the log
            // of a program that is being started again. Use the lines that have arrived.
        }

        // The services write only the reason for their exit to standard error. The servers write their whole log to one stream.
        var texts = lines
            .Where(line => line.IsErrorMessage || resource is not ProjectResource)
            .Select(line => Decoration().Replace(line.Content, "").Trim())
            .Where(text => text.Length > 0 && !text.StartsWith("[sys]", StringComparison.Ordinal));
        return resource is ProjectResource ? texts.FirstOrDefault() : texts.FirstOrDefault(ServerError().IsMatch);
    }

    /// <summary>Matches the orchestrator's timestamp, the escape sequences of colors, and a stack trace with inner exceptions.</summary>
    [GeneratedRegex(@"^\d{4}-\d\d-\d\dT\S+|\e\[[\d;]*m|\n( --->|   at) .*", RegexOptions.Singleline, TimeoutMilliseconds)]
    private static partial Regex Decoration();

    [GeneratedRegex(@"\[error\]\s*\S|^error\b", RegexOptions.IgnoreCase, TimeoutMilliseconds)]
    private static partial Regex ServerError();
}
