using System.Text.Json;

namespace ProductPlatform.Server.Servers;

/// <summary>Waits until Caddy has obtained certificates, and finds the reason in its log if it can't.</summary>
internal static class CaddyCertificates
{
    /// <summary>Caddy's second attempt follows after a minute, and its third after three.</summary>
    private const int MaxAttempts = 2;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    /// <exception cref="OperationException">A host has no certificate.</exception>
    public static async Task WaitAsync(IReadOnlyList<string> hosts, CancellationToken cancellationToken)
    {
        // The first attempt can have failed while Caddy was reloaded.
        var since = $"--since=@{TimeProvider.System.GetUtcNow().AddSeconds(-10).ToUnixTimeSeconds()}";
        string? missing = null;
        Failure? failure = null;
        await Waiting.UntilAsync(HasEndedAsync, Timeout, cancellationToken);
        if (missing is not null)
        {
            throw new OperationException(
                $"Caddy has got no certificate for {missing}. Check its DNS records, and that the firewalls of this server and of your "
                    + "provider allow the ports 80 and 443. Then repeat the command.\n"
                    + (failure is null ? "See also: sudo productplatform logs caddy" : $"Caddy says: {failure.Error}")
            );
        }

        async Task<bool> HasEndedAsync()
        {
            missing = await hosts
                .ToAsyncEnumerable()
                .FirstOrDefaultAsync(async (host, token) => await Certificates.FindAsync(host, token) is null, cancellationToken);
            if (missing is null)
                return true;

            var log = await Tool.Create("journalctl", "--unit", Caddy.Unit, "--output=cat", since).TryRunAsync(cancellationToken);
            failure = FindFailure(log ?? "", missing);
            return failure?.Attempt >= MaxAttempts;
        }
    }

    /// <summary>Returns the last failed attempt for a host. Each entry of the log is a line of JSON.</summary>
    internal static Failure? FindFailure(string log, string host) =>
        log.Split('\n')
            .Where(line => line.Contains($"\"error\":\"[{host}] Obtain", StringComparison.Ordinal) && line is ['{', .., '}'])
            .Select(line => JsonSerializer.Deserialize<Failure>(line, JsonSerializerOptions.Web))
            .LastOrDefault();

    internal sealed record Failure(string Error, int Attempt);
}
