using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Admin.Data.Webhooks;
using Microsoft.Extensions.Options;
using ProductPlatform.ServiceDefaults.Outbound;

namespace Admin.Worker.Webhooks;

/// <summary>Signs and sends one event by Standard Webhooks 1.0.</summary>
internal sealed class WebhookSender(IOptions<WebhookOptions> options, WebhookMetrics metrics, TimeProvider time) : IDisposable
{
    private static readonly object NoData = new();

    private readonly HttpClient _http = options.Value.CreateClient();

    public void Dispose() => _http.Dispose();

    /// <returns>The attempt with its outcome.</returns>
    internal async Task<WebhookAttempt> SendAsync(Webhook webhook, WebhookMessage message, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var now = time.GetUtcNow();
        var attempt = message.Attempt;
        using var request = CreateRequest(webhook, message, now);
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(options.Value.Timeout);
        try
        {
            // The status is enough, and a body can be endless.
            using var response = await _http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, deadline.Token);
            var retry = response.Headers.RetryAfter;
            attempt = attempt with { Status = (int)response.StatusCode, RetryAfter = retry?.Delta ?? (retry?.Date - now) ?? TimeSpan.Zero };
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            attempt = attempt with { Fault = Classify(exception) };
        }

        metrics.Add(attempt);
        return attempt with { SentAt = now.UtcDateTime, Milliseconds = (int)time.GetElapsedTime(started).TotalMilliseconds };
    }

    private static HttpRequestMessage CreateRequest(Webhook webhook, WebhookMessage message, DateTimeOffset now)
    {
        var id = message.Attempt.MessageId;
        var seconds = $"{now.ToUnixTimeSeconds()}";
        var occurredAt = DateTime.SpecifyKind(message.Attempt.OccurredAt, DateTimeKind.Utc);
        var body = JsonSerializer.SerializeToUtf8Bytes(
            new Body(message.Attempt.Type, occurredAt, message.Data ?? NoData),
            JsonSerializerOptions.Web
        );
        byte[] signed = [.. Encoding.UTF8.GetBytes($"{id}.{seconds}."), .. body];
        var signatures = string.Join(' ', webhook.GetSecrets(now.UtcDateTime).Select(secret => Sign(secret, signed)));
        return new HttpRequestMessage(HttpMethod.Post, webhook.Url)
        {
            Headers =
            {
                { "webhook-id", id },
                { "webhook-timestamp", seconds },
                { "webhook-signature", signatures },
            },
            Content = new ByteArrayContent(body) { Headers = { ContentType = new("application/json") } },
        };
    }

    private static string Sign(string secret, byte[] content) =>
        "v1," + Convert.ToBase64String(HMACSHA256.HashData(Convert.FromBase64String(secret[Webhook.SecretPrefix.Length..]), content));

    private static WebhookFault Classify(Exception exception) =>
        exception switch
        {
            OperationCanceledException => WebhookFault.TimedOut,
            { InnerException: HostNotAllowedException } => WebhookFault.NotPublic,
            HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError } => WebhookFault.Certificate,
            _ => WebhookFault.Unreachable,
        };

    private sealed record Body(string Type, DateTime Timestamp, object Data);
}
