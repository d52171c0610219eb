using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using CliWrap;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Runs a web server with a configuration of the manual. Only its addresses and folders are replaced.</summary>
internal sealed partial class FrontServer : IAsyncDisposable
{
    /// <summary>The nginx file for both hosts.</summary>
    internal const string BothHosts = "productplatform.conf";

    /// <summary>The nginx file with only the shop's cache.</summary>
    internal const string ShopCache = "shop-cache.conf";

    internal const string Varnish = "varnishd";

    internal const string ShopHost = "shop.example.com";
    internal const string AdminHost = "admin.shop.example.com";

    /// <summary>The setting with which a service trusts this server.</summary>
    internal static readonly (string, string) Known = ("Proxy:KnownProxies", "127.0.0.1");

    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("productplatform-front-");
    private readonly int _httpPort = LoopbackPort.Find();
    private readonly int _httpsPort = LoopbackPort.Find();
    private readonly Dictionary<string, X509Certificate2> _certificates = [];
    private IAsyncDisposable? _process;

    private FrontServer() { }

    /// <summary>The address without TLS.</summary>
    internal Uri PlainAddress => new($"http://127.0.0.1:{_httpPort}");

    /// <param name="kind"><see cref="BothHosts"/>, <see cref="ShopCache"/> or <see cref="Varnish"/>.</param>
    internal static async Task<FrontServer> StartAsync(string kind, Uri? shop, Uri? admin = null)
    {
        var program = Requires.Program(kind == Varnish ? Varnish : "nginx");
        var unused = new Uri($"http://127.0.0.1:{LoopbackPort.Find()}");
        var server = new FrontServer();
        server._process =
            kind == Varnish ? server.StartVarnish(program, shop ?? unused) : server.StartNginx(kind, shop ?? unused, admin ?? unused);
        await Eventually.IsTrueAsync(server.ListensAsync, $"{kind} listens");
        return server;
    }

    /// <summary>Creates a client with its own cookies.</summary>
    internal Visitor CreateVisitor(string host = ShopHost)
    {
        var visitor = _certificates.TryGetValue(host, out var certificate)
            ? new Visitor(new Uri($"https://127.0.0.1:{_httpsPort}"), certificate)
            : new Visitor(PlainAddress);
        visitor.Http.DefaultRequestHeaders.Host = host;
        return visitor;
    }

    /// <summary>Makes curl connect to this server for all hosts. Returns the folder for the variable <c>CURL_HOME</c>.</summary>
    internal string ConfigureCurl(params string[] options)
    {
        File.WriteAllLines(
            Path.Combine(_folder.FullName, ".curlrc"),
            [$"connect-to = \"::127.0.0.1:{_httpsPort}\"", $"cacert = \"{_folder.FullName}/ca.pem\"", "noproxy = \"*\"", .. options]
        );
        return _folder.FullName;
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        foreach (var certificate in _certificates.Values)
            certificate.Dispose();
        _folder.Delete(recursive: true);
    }

    private Nginx StartNginx(string file, Uri shop, Uri admin)
    {
        if (file == BothHosts)
            IssueCertificates();

        // Not every machine has an IPv6 loopback address.
        var configuration = Ipv6Listener().Replace(File.ReadAllText(Path.Combine(Repository.Root, "deploy", "nginx", file)), "");
        var nginx = new Nginx();
        nginx.Run(
            configuration
                .Replace("127.0.0.1:5000;", $"{shop.Authority};", StringComparison.Ordinal)
                .Replace("127.0.0.1:8000;", $"{admin.Authority};", StringComparison.Ordinal)
                .Replace("listen 80", $"listen 127.0.0.1:{_httpPort}", StringComparison.Ordinal)
                .Replace("listen 443", $"listen 127.0.0.1:{_httpsPort}", StringComparison.Ordinal)
                .Replace("/var/cache", _folder.FullName, StringComparison.Ordinal)
                .Replace("/etc/letsencrypt/live", _folder.FullName, StringComparison.Ordinal)
        );
        return nginx;
    }

    private void IssueCertificates()
    {
        using var authority = new TestAuthority(_folder.FullName, "ca");
        foreach (var host in new[] { ShopHost, AdminHost })
        {
            var folder = _folder.CreateSubdirectory(host).FullName;
            var (certificate, key) = authority.Issue($"{host}/fullchain", host);
            File.Move(key, Path.Combine(folder, "privkey.pem"));
            _certificates[host] = X509CertificateLoader.LoadCertificateFromFile(certificate);
        }
    }

    private ChildProcess StartVarnish(string program, Uri shop)
    {
        var arguments = File.ReadLines(Path.Combine(Repository.Root, "docs", "deploy", "proxy.md"))
            .Single(line => line.StartsWith($"    {Varnish} ", StringComparison.Ordinal))
            .Split(' ', StringSplitOptions.RemoveEmptyEntries)[1..]
            .Select(argument =>
                argument switch
                {
                    ":80" => PlainAddress.Authority,
                    "127.0.0.1:5000" => shop.Authority,
                    _ => argument,
                }
            );
        // Varnish stays in the foreground, keeps this user, and opens no management port.
        return new ChildProcess(Cli.Wrap(program).WithArguments(["-j", "none", "-F", "-T", "none", "-n", _folder.FullName, .. arguments]));
    }

    /// <summary>nginx opens all its ports before it answers on one.</summary>
    private async Task<bool> ListensAsync()
    {
        using var visitor = new Visitor(PlainAddress);
        try
        {
            await visitor.StatusAsync("/alive");
            return true;
        }
        catch (HttpRequestException exception) when (exception.InnerException is SocketException)
        {
            return false;
        }
    }

    [GeneratedRegex(@"listen \[::\][^;]*;")]
    private static partial Regex Ipv6Listener();
}
