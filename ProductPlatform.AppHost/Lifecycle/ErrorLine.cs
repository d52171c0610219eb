using System.Globalization;
using System.Text.RegularExpressions;

namespace ProductPlatform.AppHost.Lifecycle;

/// <summary>Finds the line in the console log of a program that says why the program has ended.</summary>
internal static partial class ErrorLine
{
    private const int TimeoutMilliseconds = 1000;

    // If the orchestrator misses an event of the program, the log arrives only after its next refresh, which runs every 30 seconds.
    private static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(45);

    /// <summary>An older error, such as a refused client, isn't the reason why a server has ended now.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);

    /// <summary>Returns the line; null if the log has none.</summary>
    public static async Task<string?> ReadAsync(ResourceLoggerService logs, IResource resource, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(ReadTimeout);
        var now = TimeProvider.System.GetUtcNow();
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
        return resource is ProjectResource
            ? GetTexts(lines.Where(line => line.IsErrorMessage).Select(line => line.Content)).FirstOrDefault()
            : FindInServerLog(lines.Select(line => line.Content), now);
    }

    private static string? FindInServerLog(IEnumerable<string> lines, DateTimeOffset now)
    {
        var texts = GetTexts(lines.Where(line => !IsOld(line, now))).ToList();
        return texts.Find(ErlangException().IsMatch) ?? texts.Find(text => ServerError().IsMatch(text) && !OtherError().IsMatch(text));
    }

    private static IEnumerable<string> GetTexts(IEnumerable<string> lines) =>
        lines
            .Select(line => Decoration().Replace(line, "").Trim())
            .Where(text => text.Length > 0 && !text.StartsWith("[sys]", StringComparison.Ordinal));

    private static bool IsOld(string line, DateTimeOffset now) =>
        DateTimeOffset.TryParse(line.Split(' ', 2)[0], CultureInfo.InvariantCulture, out var written) && now - written > MaxAge;

    /// <summary>Matches the orchestrator's timestamp, the escape sequences of colors, and a stack trace with inner exceptions.</summary>
    [GeneratedRegex(@"^\d{4}-\d\d-\d\dT\S+|\e\[[\d;]*m|\n( --->|   at) .*", RegexOptions.Singleline, TimeoutMilliseconds)]
    private static partial Regex Decoration();

    [GeneratedRegex(@"\[error\]\s*\S|^error\b", RegexOptions.IgnoreCase, TimeoutMilliseconds)]
    private static partial Regex ServerError();

    /// <summary>Matches the line of a crash report that has the reason.</summary>
    [GeneratedRegex(@"\[error\].* exception (exit|error|throw): ", RegexOptions.None, TimeoutMilliseconds)]
    private static partial Regex ErlangException();

    /// <summary>Matches the headings of RabbitMQ's reports, and the errors of its clients.</summary>
    [GeneratedRegex(
        @"(crasher:|BOOT FAILED|=|>)$|Channel error|(channel|connection) exception|connection_forced|AMQP connection",
        RegexOptions.None,
        TimeoutMilliseconds
    )]
    private static partial Regex OtherError();
}
