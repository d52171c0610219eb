using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Extension methods for captured logs.</summary>
internal static class LogExtensions
{
    /// <summary>Returns all messages and exceptions.</summary>
    internal static string All(this FakeLogCollector log) => string.Join('\n', log.GetSnapshot().Select(Text));

    /// <summary>Returns the messages of the platform's own code with this level.</summary>
    internal static IReadOnlyList<string> PlatformMessages(this FakeLogCollector log, LogLevel level) =>
        [
            .. log.GetSnapshot()
                .Where(entry => entry.Level == level && entry.Category?.StartsWith("ProductPlatform.", StringComparison.Ordinal) is true)
                .Select(Text),
        ];

    private static string Text(FakeLogRecord entry) => $"{entry.Message} {entry.Exception}".Trim();
}
