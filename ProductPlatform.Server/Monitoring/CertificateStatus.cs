using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The line of <c>status</c> about the certificates of the shop and the dashboard.</summary>
internal static class CertificateStatus
{
    private const string Subject = "Certificates";

    public static async Task<Finding> DescribeAsync(Site site, DateTimeOffset now, CancellationToken cancellationToken)
    {
        List<DateTimeOffset> ends = [];
        foreach (var host in site.Hosts)
        {
            if (await Certificates.FindAsync(host, cancellationToken) is not { } validity)
                return DescribeMissing(site, host);
            if (validity.IsOverdue(now))
                return DescribeOverdue(site, host, validity.End);
            ends.Add(validity.End);
        }

        return Finding.Ok(Subject, $"valid until {ends.Min():yyyy-MM-dd}");
    }

    internal static Finding DescribeMissing(Site site, string host)
    {
        var install = new Remedy($"sudo productplatform install {site.Host} --email {PrintedCommands.Quote(site.Email)}");
        var remedy =
            site.WebServer == WebServer.Caddy
                ? AdviseCaddy(host)
                : install.For($"Start {GetUnit(site)} if it is stopped. For the steps that get and activate a certificate");
        return Finding.Problem(Subject, $"The web server of this machine has none for {host}.", Alert.Certificate, remedy);
    }

    internal static Finding DescribeOverdue(Site site, string host, DateTimeOffset end)
    {
        var remedy =
            site.WebServer == WebServer.Caddy
                ? AdviseCaddy(host)
                : new Remedy($"sudo systemctl reload {GetUnit(site)}").After("Renew it, for example with 'sudo certbot renew'");
        return Finding.Problem(Subject, $"That of {host} isn't renewed, and ends on {end:yyyy-MM-dd}.", Alert.Certificate, remedy);
    }

    /// <summary>Without a restart, Caddy waits up to six hours before its next attempt.</summary>
    private static Remedy AdviseCaddy(string host) =>
        new Remedy("sudo systemctl restart caddy").After(
            $"'sudo productplatform logs caddy' has the reason. Check that {host} leads to the ports 80 and 443 of this server"
        );

    private static string GetUnit(Site site) => site.WebServer == WebServer.Nginx ? "nginx" : "apache2";
}
