using System.Net.Security;
using System.Security.Authentication;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ProductPlatform.ServiceDefaults;

/// <summary>
/// Verifies that the certificate of a TLS server was issued by a trusted CA and for the name of the server. Otherwise, it throws an
/// exception that says what to do, which ends the handshake before a password is sent.
/// </summary>
/// <remarks>RabbitMQ.Client would accept any host name, and MySqlConnector an expired certificate of a known CA.</remarks>
/// <param name="setting">The setting with the path of the CA file, for the exception message.</param>
/// <param name="caFile">A PEM file with trusted CAs. They replace the CAs that this machine trusts.</param>
/// <param name="anyName">Whether to accept certificates that were issued for another name.</param>
/// <param name="recordsExpiry">Whether <see cref="CertificateExpiry"/> reports the certificate.</param>
public sealed class ServerTrust(string setting, string? caFile, bool anyName = false, bool recordsExpiry = true)
{
    private const string ServerAuthentication = "1.3.6.1.5.5.7.3.1";

    /// <summary>Implements the validation callback of <see cref="SslStream"/>.</summary>
    /// <exception cref="AuthenticationException">The server isn't trusted. The message contains the reason.</exception>
    public bool Verify(object sender, X509Certificate? certificate, X509Chain? chain, SslPolicyErrors errors)
    {
        var host = (sender as SslStream)?.TargetHostName ?? "the server";
        var problem =
            certificate is X509Certificate2 received && chain is not null ? FindProblem(received, chain, errors) : "it is missing";

        // Throw an exception instead of returning false, so that the caller gets the reason.
        if (problem is not null)
            throw new AuthenticationException($"The TLS certificate of {host} is not valid: {problem}.");
        if (recordsExpiry)
            CertificateExpiry.Record(setting, (X509Certificate2)certificate!);
        return true;
    }

    /// <summary>Returns why a handshake has failed. <see cref="SslStream"/> wraps the exception of <see cref="Verify"/> in one without a reason.</summary>
    public static string GetReason(AuthenticationException failure) => failure.GetBaseException().Message;

    private string? FindProblem(X509Certificate2 certificate, X509Chain chain, SslPolicyErrors errors)
    {
        if (FindChainProblem(certificate, chain, errors) is { } problem)
        {
            return $"{problem}. It must come from a CA that {(caFile is null ? "this machine trusts" : $"is in '{caFile}'")}. "
                + $"For a private CA, set {setting} to its file";
        }

        return errors.HasFlag(SslPolicyErrors.RemoteCertificateNameMismatch) && !anyName
            ? $"it is issued for {DescribeNames(certificate)}. Connect with one of these names, or install a certificate for this host"
            : null;
    }

    private string? FindChainProblem(X509Certificate2 certificate, X509Chain chain, SslPolicyErrors errors)
    {
        if (caFile is null)
            return errors.HasFlag(SslPolicyErrors.RemoteCertificateChainErrors) ? DescribeStatus(chain) : null;

        // The file is read at every handshake, so that a new CA doesn't require a restart.
        var authorities = new X509Certificate2Collection();
        try
        {
            authorities.ImportFromPemFile(caFile);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or CryptographicException)
        {
            return $"the CA file '{caFile}' cannot be read ({exception.GetType().Name})";
        }

        using var customChain = new X509Chain();
        customChain.ChainPolicy.TrustMode = X509ChainTrustMode.CustomRootTrust;
        customChain.ChainPolicy.CustomTrustStore.AddRange(authorities);
        customChain.ChainPolicy.RevocationMode = X509RevocationMode.NoCheck;
        customChain.ChainPolicy.ApplicationPolicy.Add(new Oid(ServerAuthentication));

        // The intermediate certificates that the server sent.
        customChain.ChainPolicy.ExtraStore.AddRange(chain.ChainPolicy.ExtraStore);
        return customChain.Build(certificate) ? null : DescribeStatus(customChain);
    }

    private static string DescribeStatus(X509Chain chain) =>
        string.Join(
            ", ",
            chain
                .ChainStatus.Select(status =>
                    status.Status switch
                    {
                        X509ChainStatusFlags.PartialChain or X509ChainStatusFlags.UntrustedRoot => "its CA is unknown",
                        X509ChainStatusFlags.NotTimeValid => "it is expired or not valid yet",
                        var other => other.ToString(),
                    }
                )
                .Distinct()
                .DefaultIfEmpty("its chain is not valid")
        );

    private static string DescribeNames(X509Certificate2 certificate)
    {
        var names = certificate
            .Extensions.OfType<X509SubjectAlternativeNameExtension>()
            .SelectMany(extension =>
                extension.EnumerateDnsNames().Concat(extension.EnumerateIPAddresses().Select(address => address.ToString()))
            );
        return string.Join(", ", names.DefaultIfEmpty("no name at all"));
    }
}
