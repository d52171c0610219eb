using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Servers;

/// <summary>
/// Replaces Caddy's account at a certificate authority if the authority refuses its signature. Caddy 2.6 registers an account for each name
/// that needs one at the same moment, and can store the key of one with the address of another. The first certificates then work, but no
/// renewal does. Without a stored account, Caddy's next attempt registers a new one.
/// </summary>
internal static partial class CaddyAccounts
{
    private const string Folder = "/var/lib/caddy/.local/share/caddy/acme";
    private const string Refusal = "JWS verification error";

    /// <param name="hosts">The names that use the account. Other sites can have other accounts.</param>
    public static async Task DeleteRefusedAsync(string email, IReadOnlyList<string> hosts, CancellationToken cancellationToken)
    {
        var log = await Tool.Create("journalctl", "--unit", Caddy.Unit, "--output=cat", "--since=-15min", $"--grep={Refusal}")
            .TryRunAsync(cancellationToken);
        foreach (var account in FindRefused(log ?? "", Folder, email, hosts))
        {
            try
            {
                Directory.Delete(account, recursive: true);
                Console.WriteLine($"  The certificate authority refuses Caddy's account for {email}. Caddy's next attempt gets a new one.");
            }
            catch (IOException exception)
            {
                // The check for alerts must go on, also with a read-only disk. A command can have deleted the account just before it.
                await Console.Error.WriteLineAsync(
                    $"  Caddy's refused account in {account} can't be deleted: {exception.Message}",
                    CancellationToken.None
                );
            }
        }
    }

    /// <summary>Returns the folders of the refused accounts. An account that is newer than a refusal is its replacement.</summary>
    internal static List<string> FindRefused(string log, string folder, string email, IReadOnlyList<string> hosts)
    {
        var refusals = CaddyLog
            .ReadErrors(log)
            .Where(entry => hosts.Contains(entry.Identifier) && $"{entry.Error}".Contains(Refusal, StringComparison.Ordinal));
        return [.. refusals.SelectMany(FindAccounts).Distinct()];

        IEnumerable<string> FindAccounts(CaddyLog.Entry refusal) =>
            ListAuthorities(refusal.Issuer)
                .Select(authority => Path.Combine(folder, ToFileName(authority), "users", ToFileName(email)))
                .Where(account => Directory.Exists(account) && Directory.GetLastWriteTimeUtc(account) < refusal.Time);
    }

    /// <summary>Caddy repeats a failed order in the staging environment first, with another account, but logs the same issuer.</summary>
    private static string[] ListAuthorities(string? issuer) =>
        issuer switch
        {
            null => [],
            "acme-v02.api.letsencrypt.org-directory" => [issuer, "acme-staging-v02.api.letsencrypt.org-directory"],
            _ => [issuer],
        };

    /// <summary>Returns the name that Caddy's storage has for a text.</summary>
    private static string ToFileName(string text) =>
        OtherCharacters().Replace(text.ToLowerInvariant().Replace("+", "_plus_").Replace("*", "wildcard_").Replace(':', '-'), "");

    [GeneratedRegex(@"\.\.|[^a-z0-9_@.-]", RegexOptions.None, matchTimeoutMilliseconds: 1000)]
    private static partial Regex OtherCharacters();
}
