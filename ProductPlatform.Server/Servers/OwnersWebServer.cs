using System.Text;

namespace ProductPlatform.Server.Servers;

/// <summary>The nginx or Apache of the owner. The platform only writes a configuration, which the owner activates.</summary>
internal static class OwnersWebServer
{
    private const string FileName = "productplatform.conf";

    /// <summary>Returns the configuration of the web server without the platform's file.</summary>
    public static string ReadOtherSites(WebServer server)
    {
        string[] folders = server == WebServer.Nginx ? ["/etc/nginx/conf.d", "/etc/nginx/sites-enabled"] : ["/etc/apache2/sites-enabled"];
        var files = folders.Where(Directory.Exists).SelectMany(Directory.GetFiles);
        return string.Join('\n', files.Where(file => Path.GetFileName(file) != FileName).Select(Files.Read));
    }

    /// <summary>Writes and prints the configuration, and the steps that activate it.</summary>
    public static void Publish(Site site)
    {
        var file = $"{Paths.Configuration}/{site.WebServer.ToString().ToLowerInvariant()}.conf";
        AtomicFile.Write(file, ProxyConfiguration.Create(site) + CreateRedirects(site, HasCertificate));
        Console.WriteLine($"\n{Files.Read(file)}\n{DescribeSteps(site, file)}\n");
    }

    /// <summary>A further name redirects with HTTPS only if it has a certificate, because a missing file would stop the web server.</summary>
    internal static string CreateRedirects(Site site, Predicate<string> hasCertificate)
    {
        var text = new StringBuilder();
        foreach (var (name, target) in ListRedirects(site))
        {
            var create = site.WebServer == WebServer.Nginx ? (Func<string, string, bool, string>)CreateNginxRedirect : CreateApacheRedirect;
            text.Append(create(name, target, false));
            if (hasCertificate(name))
                text.Append(create(name, target, true));
        }

        return text.ToString();
    }

    private static IEnumerable<(string Name, string Target)> ListRedirects(Site site) =>
        [.. site.ShopAliases.Select(name => (name, site.Shop)), .. site.AdminAliases.Select(name => (name, site.Dashboard))];

    private static string GetCertificateFolder(string name) => $"/etc/letsencrypt/live/{name}";

    private static bool HasCertificate(string name) => File.Exists($"{GetCertificateFolder(name)}/fullchain.pem");

    private static string CreateNginxRedirect(string name, string target, bool isSecure)
    {
        var folder = GetCertificateFolder(name);
        var listen = isSecure
            ? $"""
                listen 443 ssl http2;
                    listen [::]:443 ssl http2;
                    ssl_certificate {folder}/fullchain.pem;
                    ssl_certificate_key {folder}/privkey.pem;
                    ssl_protocols TLSv1.2 TLSv1.3;
                """
            : "listen 80;\n    listen [::]:80;";
        return $$"""

            server {
                {{listen}}
                server_name {{name}};
                add_header Cache-Control max-age=3600;
                return 308 {{target}}$request_uri;
            }

            """;
    }

    private static string CreateApacheRedirect(string name, string target, bool isSecure)
    {
        var folder = GetCertificateFolder(name);
        var tls = isSecure
            ? $"\n    SSLEngine on\n    SSLCertificateFile {folder}/fullchain.pem\n    SSLCertificateKeyFile {folder}/privkey.pem"
            : "";
        return $"""

            <VirtualHost *:{(isSecure ? 443 : 80)}>
                ServerName {name}{tls}
                Header always set Cache-Control max-age=3600
                Redirect 308 / {target}/
            </VirtualHost>

            """;
    }

    private static string DescribeSteps(Site site, string file)
    {
        var (plugin, activation) =
            site.WebServer == WebServer.Nginx
                ? ("nginx", $"sudo cp {file} /etc/nginx/conf.d/{FileName} && sudo nginx -t && sudo systemctl reload nginx")
                : (
                    "apache",
                    $"sudo cp {file} /etc/apache2/sites-available/{FileName} && sudo a2enmod ssl proxy_http headers rewrite "
                        + "&& sudo a2ensite productplatform && sudo apachectl configtest && sudo systemctl restart apache2"
                );
        var steps = $"""
            The configuration above is also in {file}. The shop is public at {site.Host} after these steps:
              1. Get a certificate for each host, for example with: sudo certbot certonly --{plugin} -d {site.Host} (and -d {site.AdminHost} in a second call)
              2. {activation}
            """;
        if (ListRedirects(site).Select(redirect => redirect.Name).Where(name => !HasCertificate(name)).ToList() is [_, ..] plain)
            steps += $"\nFor HTTPS at {string.Join(" and ", plain)}, get a certificate in the same way, and repeat 'install' and step 2.";
        return steps;
    }
}
