using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace ProductPlatform.Database.Keys;

/// <summary>Loads the certificates that encrypt the stored keys; configuration section <c>DataProtection</c>.</summary>
internal static class KeyCertificate
{
    private const string Current = "DataProtection:Certificate";
    private const string Previous = "DataProtection:PreviousCertificate";

    /// <summary>Loads the configured certificate with its private key from a PFX file, or from a PEM file with the key in the same or
    /// another file. Null when none is configured.</summary>
    /// <exception cref="ConfigurationException">The certificate can't be used. The message names the setting.</exception>
    internal static X509Certificate2? Load(IConfiguration configuration)
    {
        var certificate = Load(configuration, Current);
        if (certificate is not null)
            CertificateExpiry.Record($"{Current}File", certificate);
        return certificate;
    }

    /// <summary>Loads the previous certificate, which decrypts older keys.</summary>
    /// <inheritdoc cref="Load(IConfiguration)"/>
    internal static X509Certificate2? LoadPrevious(IConfiguration configuration) => Load(configuration, Previous);

    private static X509Certificate2? Load(IConfiguration configuration, string setting)
    {
        if (configuration[$"{setting}File"] is not { Length: > 0 } file)
            return null;

        var password = configuration[$"{setting}Password"];
        var keyFile = configuration[$"{setting}KeyFile"] is { Length: > 0 } key ? key : file;
        try
        {
            var certificate =
                Path.GetExtension(file).ToLowerInvariant() is ".pfx" or ".p12" ? X509CertificateLoader.LoadPkcs12FromFile(file, password)
                : string.IsNullOrEmpty(password) ? X509Certificate2.CreateFromPemFile(file, keyFile)
                : X509Certificate2.CreateFromEncryptedPemFile(file, password, keyFile);
            using var rsa = certificate.GetRSAPrivateKey();
            return rsa is not null
                ? certificate
                : throw new ConfigurationException($"{setting}File: {file} has no RSA private key. Use a certificate with one.");
        }
        catch (Exception exception) when (exception is CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new ConfigurationException(
                $"{setting}File: {file} can't be read as a certificate with a private key ({exception.Message}). "
                    + $"If the key is in another PEM file, set {setting}KeyFile. If it is encrypted, set {setting}Password.",
                exception
            );
        }
    }
}
