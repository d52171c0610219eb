namespace ProductPlatform.Server.Servers;

/// <summary>Waits until Caddy has obtained certificates, and finds the reason in its log if it can't.</summary>
internal static class CaddyCertificates
{
    /// <summary>Caddy's second attempt follows after a minute, and its third after three.</summary>
    private const int MaxAttempts = 2;

    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(3);

    /// <exception cref="OperationException">A host has no certificate.</exception>
    public static async Task WaitAsync(string email, IReadOnlyList<string> hosts, CancellationToken cancellationToken)
    {
        // The log can also have the failures of a command just before this one.
        var since = $"--since=@{TimeProvider.System.GetUtcNow().ToUnixTimeSeconds()}";
        string? missing = null;
        Failure? failure = null;
        await Waiting.UntilAsync(HasEndedAsync, Timeout, cancellationToken);
        if (missing is not null)
        {
            throw new OperationException(
                $"Caddy has got no certificate for {missing}. Check its DNS records, and that the firewalls of this server and of your "
                    + "provider allow the ports 80 and 443. Then repeat the command.\n"
                    + (failure is null ? "See also: sudo productplatform logs caddy" : $"Caddy says: {failure.Reason}")
            );
        }

        async Task<bool> HasEndedAsync()
        {
            missing = await hosts
                .ToAsyncEnumerable()
                .FirstOrDefaultAsync(async (host, token) => await Certificates.FindAsync(host, token) is null, cancellationToken);
            if (missing is null)
                return true;

            await CaddyAccounts.DeleteRefusedAsync(email, hosts, cancellationToken);
            var log = await Tool.Create("journalctl", "--unit", Caddy.Unit, "--output=cat", since).TryRunAsync(cancellationToken);
            failure = FindFailure(log ?? "", missing);
            return failure?.Attempt >= MaxAttempts;
        }
    }

    /// <summary>Returns the last failed attempt for a host.</summary>
    internal static Failure? FindFailure(string log, string host)
    {
        var entries = CaddyLog.ReadErrors(log);
        var retry = entries.FindLast(entry =>
            entry.Msg == "will retry" && $"{entry.Error}".StartsWith($"[{host}]", StringComparison.Ordinal)
        );
        if (retry is null)
            return null;

        // The summary of an attempt can omit why the authority has refused the name.
        var refusal = entries.FindLast(entry => entry.Msg == "validating authorization" && entry.Identifier == host);
        return new Failure(refusal?.Error ?? retry.Error!, retry.Attempt);
    }

    internal sealed record Failure(string Reason, int Attempt);
}
