using System.Text.RegularExpressions;

namespace ProductPlatform.Server.Servers;

/// <summary>Fills in the files of deploy/ for Caddy, nginx and Apache, which have example host names and the default ports.</summary>
internal static partial class ProxyConfiguration
{
    public static string Create(Site site) =>
        Example()
            .Replace(
                Files.ReadResource(site.WebServer.ToString().ToLowerInvariant()),
                example =>
                    example.Value switch
                    {
                        "shop.example.com" => site.Host,
                        "admin.shop.example.com" => site.AdminHost,
                        "127.0.0.1:5000" => $"127.0.0.1:{site.Ports[Service.MainApi.Name]}",
                        "127.0.0.1:8000" => $"127.0.0.1:{site.Ports[Service.AdminApi.Name]}",
                        _ when site.AcmeDirectory is { } directory => $"tls {site.Email} {{\n\t\tca {directory}\n\t}}",
                        _ => $"tls {site.Email}",
                    }
            );

    /// <summary>Returns the steps that the owner of another web server must do.</summary>
    /// <param name="file">The file with the configuration.</param>
    public static string DescribeSteps(Site site, string file)
    {
        var (plugin, activation) =
            site.WebServer == WebServer.Nginx
                ? ("nginx", $"sudo cp {file} /etc/nginx/conf.d/productplatform.conf && sudo nginx -t && sudo systemctl reload nginx")
                : (
                    "apache",
                    $"sudo cp {file} /etc/apache2/sites-available/productplatform.conf && sudo a2enmod ssl proxy_http headers rewrite "
                        + "&& sudo a2ensite productplatform && sudo apachectl configtest && sudo systemctl restart apache2"
                );
        return $"""
            The configuration above is also in {file}. The shop is public after these steps:
              1. Get a certificate for each host, for example with: sudo certbot certonly --{plugin} -d {site.Host} (and -d {site.AdminHost} in a second call)
              2. {activation}
            """;
    }

    [GeneratedRegex(
        @"(admin\.)?shop\.example\.com|127\.0\.0\.1:[58]000|tls you@example\.com",
        RegexOptions.None,
        matchTimeoutMilliseconds: 1000
    )]
    private static partial Regex Example();
}
