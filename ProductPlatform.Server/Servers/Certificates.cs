using System.Net;
using System.Net.NetworkInformation;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace ProductPlatform.Server.Servers;

internal sealed record Validity(DateTimeOffset Start, DateTimeOffset End)
{
    /// <summary>Caddy and Certbot renew a certificate when a third of its time is left, so this shows that the renewal fails.</summary>
    public bool IsOverdue(DateTimeOffset now) => End - now < TimeSpan.FromDays(Math.Min(7, (End - Start).TotalDays / 6));
}

/// <summary>Reads the certificates that the web server of this machine shows.</summary>
internal static class Certificates
{
    private const int HttpsPort = 443;

    /// <summary>Returns null if the web server has no certificate for the host.</summary>
    public static async Task<Validity?> FindAsync(string host, CancellationToken cancellationToken)
    {
        // A web server can listen on single addresses.
        var addresses = IPGlobalProperties
            .GetIPGlobalProperties()
            .GetActiveTcpListeners()
            .Where(listener => listener.Port == HttpsPort)
            .Select(listener => listener.Address);
        foreach (var address in addresses.Except([IPAddress.Any, IPAddress.IPv6Any]).Prepend(IPAddress.Loopback).Distinct())
        {
            if (await FindAsync(host, address, cancellationToken) is { } validity)
                return validity;
        }

        return null;
    }

    private static async Task<Validity?> FindAsync(string host, IPAddress address, CancellationToken cancellationToken)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(TimeSpan.FromSeconds(10));
        var options = new SslClientAuthenticationOptions
        {
            TargetHost = host,
            CertificateChainPolicy = new X509ChainPolicy
            {
                DisableCertificateDownloads = true,
                RevocationMode = X509RevocationMode.NoCheck,
            },
            // Nothing is sent. The authority can be one that only the visitors trust, and the caller wants the date of an expired one too.
            RemoteCertificateValidationCallback = (_, _, _, errors) =>
                errors is SslPolicyErrors.None or SslPolicyErrors.RemoteCertificateChainErrors,
        };
        try
        {
            using var client = new TcpClient();
            await client.ConnectAsync(address, HttpsPort, timeout.Token);
            await using var stream = new SslStream(client.GetStream());
            await stream.AuthenticateAsClientAsync(options, timeout.Token);
            var certificate = (X509Certificate2)stream.RemoteCertificate!;
            return new Validity(certificate.NotBefore.ToUniversalTime(), certificate.NotAfter.ToUniversalTime());
        }
        catch (Exception exception)
            when (exception is SocketException or IOException or AuthenticationException or OperationCanceledException
                && !cancellationToken.IsCancellationRequested
            )
        {
            return null;
        }
    }
}
