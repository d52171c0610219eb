using System.Security.Cryptography;
using System.Text;
using System.Text.Json;
using Admin.Data.Webhooks;
using Microsoft.Extensions.Options;
using ProductPlatform.Processes.Outbound;

namespace Admin.Worker.Webhooks;

/// <summary>Signs and sends one event by Standard Webhooks 1.0.</summary>
internal sealed class WebhookSender(IOptions<WebhookOptions> options, ShopAddresses addresses, WebhookMetrics metrics, TimeProvider time)
    : IDisposable
{
    private static readonly object NoData = new();

    private readonly HttpClient _http = options.Value.CreateClient();
    private readonly HttpClient _withNewConnection = options.Value.CreateClient(reusesConnections: false);

    public void Dispose()
    {
        _http.Dispose();
        _withNewConnection.Dispose();
    }

    /// <returns>The attempt with its outcome.</returns>
    internal async Task<WebhookAttempt> SendAsync(Webhook webhook, WebhookMessage message, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var now = time.GetUtcNow();
        var attempt = message.Attempt;
        using var deadline = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        deadline.CancelAfter(options.Value.Timeout);
        try
        {
            using var response = await PostAsync(webhook, message, now, deadline.Token);
            var retry = response.Headers.RetryAfter;
            attempt = attempt with { Status = (int)response.StatusCode, RetryAfter = retry?.Delta ?? (retry?.Date - now) ?? TimeSpan.Zero };
            if (attempt.IsRedirectToResult && webhook.AcceptsRedirects)
                attempt = attempt with { IsAcceptedRedirect = true };
            else if (!attempt.IsDelivered)
                attempt = attempt with { Answer = await ReceiverAnswer.ReadAsync(response, deadline.Token) };
        }
        catch (Exception exception) when (exception is HttpRequestException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();
            attempt = attempt with { Fault = Classify(exception) };
        }

        metrics.Add(attempt);
        return attempt with { SentAt = now.UtcDateTime, Milliseconds = (int)time.GetElapsedTime(started).TotalMilliseconds };
    }

    /// <summary>A receiver can close an idle connection just as it is used again, and one with HTTP/1.0 does that after each answer.</summary>
    private async Task<HttpResponseMessage> PostAsync(
        Webhook webhook,
        WebhookMessage message,
        DateTimeOffset now,
        CancellationToken deadline
    )
    {
        try
        {
            return await PostWithAsync(_http);
        }
        catch (HttpRequestException exception) when (IsClosedConnection(exception))
        {
            return await PostWithAsync(_withNewConnection);
        }

        async Task<HttpResponseMessage> PostWithAsync(HttpClient client)
        {
            using var request = CreateRequest(webhook, message, now);
            return await client.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, deadline);
        }
    }

    private static bool IsClosedConnection(HttpRequestException exception) =>
        exception
            is { HttpRequestError: HttpRequestError.ResponseEnded }
                or { HttpRequestError: HttpRequestError.Unknown, InnerException: IOException };

    private HttpRequestMessage CreateRequest(Webhook webhook, WebhookMessage message, DateTimeOffset now)
    {
        var id = message.Attempt.MessageId;
        var seconds = $"{now.ToUnixTimeSeconds()}";
        var occurredAt = DateTime.SpecifyKind(message.Attempt.OccurredAt, DateTimeKind.Utc);
        var data = message.Data is ProductEventData product ? addresses.Complete(product) : message.Data;
        var body = JsonSerializer.SerializeToUtf8Bytes(
            new Body(message.Attempt.Type, occurredAt, data ?? NoData),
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
