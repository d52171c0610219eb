using System.Text;
using System.Text.RegularExpressions;
using Admin.Data.Webhooks;

namespace Admin.Worker.Webhooks;

/// <summary>Reads the reason that a receiver gives for a refusal.</summary>
internal static partial class ReceiverAnswer
{
    /// <summary>A body can be endless.</summary>
    private const int MaxBytes = 4 * WebhookAttempt.MaxAnswerLength;

    private static readonly TimeSpan MaxWait = TimeSpan.FromSeconds(1);

    /// <returns>The target of a redirect, or else the beginning of the body as one line; null if there is neither.</returns>
    internal static async Task<string?> ReadAsync(HttpResponseMessage response, CancellationToken deadline)
    {
        var text = response.Headers.Location?.OriginalString ?? await ReadStartAsync(response.Content, deadline);
        var line = Gaps.Replace(text, " ").Trim().EnumerateRunes().ToList();
        return line.Count switch
        {
            0 => null,
            <= WebhookAttempt.MaxAnswerLength => string.Concat(line),
            _ => string.Concat(line.Take(WebhookAttempt.MaxAnswerLength - 1)) + "…",
        };
    }

    private static async Task<string> ReadStartAsync(HttpContent content, CancellationToken deadline)
    {
        using var wait = CancellationTokenSource.CreateLinkedTokenSource(deadline);
        wait.CancelAfter(MaxWait);
        var bytes = new byte[MaxBytes];
        var length = 0;
        try
        {
            await using var body = await content.ReadAsStreamAsync(wait.Token);
            while (length < MaxBytes && await body.ReadAsync(bytes.AsMemory(length), wait.Token) is > 0 and var count)
                length += count;
        }
        catch (Exception exception) when (exception is IOException or HttpRequestException or OperationCanceledException)
        {
            // The status decides the outcome, so a body that breaks off keeps what has arrived.
        }

        return Encoding.UTF8.GetString(bytes, 0, length);
    }

    [GeneratedRegex(@"[\s\p{Cc}\p{Cf}]+", RegexOptions.None, matchTimeoutMilliseconds: 5000)]
    private static partial Regex Gaps { get; }
}
