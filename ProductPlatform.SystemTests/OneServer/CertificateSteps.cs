using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ProductPlatform.SystemTests.OneServer;

/// <summary>Steps in which Caddy needs the certificate authority again, long after the installation.</summary>
internal static class CertificateSteps
{
    private const string Storage = "/var/lib/caddy/.local/share/caddy";

    /// <summary>Gives the account another key. Caddy does this by chance when two names register at the same moment.</summary>
    internal static async Task BreakAccountAsync(TestHost host)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        await OverwriteAsync(host, $"{Storage}/acme/*/users/{TestNetwork.Email}/*.key", key.ExportECPrivateKeyPem());
    }

    internal static async Task RenewWithRefusedAccountAsync(TestHost host, PublicShop shop)
    {
        await BreakAccountAsync(host);
        await StoreEndingCertificateAsync(host, shop.Address.Host);
        await host.RunAsync("systemctl restart caddy");
        await host.WaitUntilAsync("journalctl --unit caddy | grep 'tls.renew.*JWS verification error'");
        Assert.Contains("isn't renewed", await host.FailAsync("productplatform status"), StringComparison.Ordinal);

        await host.WaitUntilAsync("journalctl --unit productplatform-watch | grep \"refuses Caddy's account\"");
        await host.WaitUntilAsync("journalctl --unit caddy | grep 'certificate renewed successfully'");
        await host.WaitUntilAsync("productplatform status | grep '^ok *Certificates'");

        // The refusal is still in the log, but isn't one of the new account.
        await host.RunAsync($"productplatform watch && ls {Storage}/acme/*/users/{TestNetwork.Email}/*.key");
    }

    private static async Task StoreEndingCertificateAsync(TestHost host, string name)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest($"CN={name}", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName(name);
        request.CertificateExtensions.Add(names.Build());
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now.AddDays(-85), now.AddDays(5));

        await OverwriteAsync(host, $"{Storage}/certificates/*/{name}/*.key", key.ExportECPrivateKeyPem());
        await OverwriteAsync(host, $"{Storage}/certificates/*/{name}/*.crt", certificate.ExportCertificatePem());
    }

    /// <param name="pattern">Must match one file, which keeps its owner.</param>
    private static Task<string> OverwriteAsync(TestHost host, string pattern, string pem) =>
        host.RunAsync($"file=$(ls {pattern}); echo '{pem}' >\"$file\"");
}
