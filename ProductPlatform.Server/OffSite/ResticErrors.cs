using System.Text.Json;
using System.Text.RegularExpressions;

namespace ProductPlatform.Server.OffSite;

/// <summary>The error output of one run of restic. It keeps the line with the cause, however many lines follow it.</summary>
internal sealed partial class ResticErrors
{
    private const int KeptLines = 8;

    private readonly Queue<string> _last = [];
    private string? _reason;

    public ResticCause Cause { get; private set; }

    /// <summary>The line that explains the failure best; empty if there is none.</summary>
    public string Reason => _reason ?? _last.LastOrDefault() ?? "";

    /// <summary>The last lines besides <see cref="Reason"/>.</summary>
    public string Rest => string.Join('\n', _last.Where(line => line != Reason).Distinct());

    public void Add(string output)
    {
        foreach (var line in Unwrap(output).Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries))
        {
            if (StackFrame().IsMatch(line))
                continue;

            // An earlier line can be about an attempt that was repeated with success, so the most specific cause counts.
            var cause = ResticException.FindCause(line);
            if (cause != ResticCause.Other && (Cause == ResticCause.Other || cause < Cause))
                (Cause, _reason) = (cause, line);
            else if (Cause == ResticCause.Other && line.StartsWith("Fatal:", StringComparison.Ordinal))
                _reason = line;
            _last.Enqueue(line);
            if (_last.Count > KeptLines)
                _last.Dequeue();
        }
    }

    /// <summary>With <c>--json</c>, restic 0.18 writes an error as an object.</summary>
    private static string Unwrap(string line)
    {
        try
        {
            return line.StartsWith('{') && JsonElement.Parse(line).TryGetProperty("message", out var message) ? message.ToString() : line;
        }
        catch (JsonException)
        {
            return line;
        }
    }

    /// <summary>A frame of Go has a line with the function, and one with its file.</summary>
    [GeneratedRegex(@"^(\S+\.(go|s):\d+|[\w/-]+\.[^\s:]+)$", RegexOptions.ExplicitCapture, matchTimeoutMilliseconds: 1000)]
    private static partial Regex StackFrame();
}
