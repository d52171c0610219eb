using System.Text.RegularExpressions;
using ProductPlatform.Mail;
using ProductPlatform.ServiceDefaults;
using Quickenshtein;

namespace ProductPlatform.Server.Settings;

/// <summary>The variables that any program of a server reads. A name that ends with an underscore stands for all that begin with it.</summary>
/// <param name="keys">The keys that the services have reported.</param>
internal sealed partial class SettingNames(IEnumerable<string> keys)
{
    private const int MaxTypos = 2;

    /// <summary>The services read these without a class of options, so they don't report them.</summary>
    private const string Unbound = """
        Admin__Email Admin__Password Admin__Username Commands__Prefix Cors__Origins Cors__Origins__ Secrets__Directory services__
        ConnectionStrings__admindb ConnectionStrings__maindb ConnectionStrings__messaging ConnectionStrings__django ConnectionStrings__flask
        DataProtection__CertificateFile DataProtection__CertificateKeyFile DataProtection__CertificatePassword
        DataProtection__PreviousCertificateFile DataProtection__PreviousCertificateKeyFile DataProtection__PreviousCertificatePassword
        Proxy__Hops Proxy__KnownNetworks Proxy__KnownNetworks__ Proxy__KnownProxies Proxy__KnownProxies__ Proxy__PublicAddress
        RABBIT_MQ_URL SECRET_NAME SQL_DATABASE SQL_HOST SQL_PASSWORD SQL_PORT SQL_SSL_CA SQL_SSL_MODE SQL_USER
        """;

    /// <summary>.NET, the libraries and the system read these.</summary>
    private const string Foreign = """
        AllowedHosts Aspire__ ASPNETCORE_ AWS_ DOTNET_ Kestrel__ Logging__ OTEL_
        ALL_PROXY HTTP_PROXY HTTPS_PROXY NO_PROXY LANG LC_ MALLOC_ SSL_CERT_ TMPDIR TZ VIPS_
        """;

    private readonly string[] _names =
    [
        .. keys.Concat(new BoundSection(ServerOptions.SectionName, typeof(ServerOptions)).ListKeys())
            .Concat(new BoundSection(SmtpOptions.SectionName, typeof(SmtpOptions)).ListKeys())
            .Select(key => key.Replace(":", "__", StringComparison.Ordinal)),
        .. $"{Unbound} {Foreign}".Split([' ', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries),
    ];

    /// <summary>Writes the keys in a message of a service as variables: <c>Smtp:Host</c> becomes <c>Smtp__Host</c>.</summary>
    public static string Respell(string message) => KeySeparator().Replace(message, "__");

    public bool Contains(string name) =>
        _names.Any(known =>
            known is [.., '_']
                ? name.StartsWith(known, StringComparison.OrdinalIgnoreCase)
                : name.Equals(known, StringComparison.OrdinalIgnoreCase)
        );

    /// <summary>Returns the variable that a misspelled name probably means; null if none is similar.</summary>
    public string? FindMeant(string name)
    {
        var letters = GetLetters(name);
        var (nearest, typos) = _names
            .Where(known => known is not [.., '_'])
            .Select(known => (Name: known, Typos: Levenshtein.GetDistance(letters, GetLetters(known))))
            .MinBy(candidate => candidate.Typos);
        if (typos <= Math.Min(MaxTypos, letters.Length / 4))
            return nearest;

        var variable = name.Trim().Replace(":", "__", StringComparison.Ordinal).Replace('-', '_');
        return Contains(variable) && variable.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '_') ? variable : null;
    }

    private static string GetLetters(string name) => string.Concat(name.Where(char.IsLetterOrDigit)).ToUpperInvariant();

    [GeneratedRegex(@"(?<=\b[A-Z][A-Za-z]+):(?=[A-Z][a-z])", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex KeySeparator();
}
