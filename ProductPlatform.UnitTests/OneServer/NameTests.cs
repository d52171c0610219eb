using System.Net;
using ProductPlatform.Operations;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Servers;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the further names of a shop, the advice about its DNS records, and the proxies in front of it.</summary>
public sealed class NameTests
{
    private static readonly SiteRequest Request = new("example.org", "ann@example.org");

    [Theory]
    [InlineData("example.org", "www.example.org")]
    [InlineData("www.example.org", "example.org")]
    [InlineData("www.org", "www.www.org")]
    public void The_twin_of_a_name_has_or_lacks_www(string host, string twin) => Assert.Equal(twin, Aliases.GetTwin(host));

    [Theory]
    [InlineData("""{"match":[{"host":["blog.test","www.example.org"]}]}""", true)]
    [InlineData("""{"match":[{"host":["*.example.org"]}]}""", true)]
    [InlineData("server_name blog.test www.example.org;", true)]
    [InlineData("http://WWW.example.org:80 {\n}", true)]
    [InlineData("""{"match":[{"host":["old.www.example.org","example.org"]}]}""", false)]
    public void A_name_of_another_site_is_recognized(string configuration, bool isTaken) =>
        Assert.Equal(isTaken, Aliases.IsIn(configuration, "www.example.org"));

    [Theory]
    [InlineData("# The package's file\n:80 {\n\troot * /usr/share/caddy\n\t# reverse_proxy localhost:8080\n\tfile_server\n}\n", true)]
    [InlineData(":80 {\n\troot * /var/www\n\tfile_server\n}\n", false)]
    [InlineData(":80 {\n\troot * /usr/share/caddy\n\tfile_server\n}\nblog.test {\n}\n", false)]
    public void Only_an_unchanged_Caddyfile_counts_as_the_welcome_page(string caddyfile, bool isWelcome) =>
        Assert.Equal(isWelcome, Caddy.HasOnlyWelcomeSite(caddyfile));

    [Theory]
    [InlineData("2001:db8::9", "192.0.2.5", "This server has no IPv6 address, so delete the AAAA record.")]
    [InlineData("192.0.2.9", "2001:db8::5", "This server has no IPv4 address, so delete the A record.")]
    [InlineData(
        "2001:db8::9",
        "192.0.2.5 2001:db8::5",
        "AAAA record to the public address of this server (its interfaces have 2001:db8::5)"
    )]
    public void The_advice_about_a_record_fits_the_addresses_of_the_server(string record, string own, string expected) =>
        Assert.Contains(
            expected,
            DnsCheck.DescribeWrongAddress("example.org", IPAddress.Parse(record), Parse(own)),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData("2001:db8::5", "Add an AAAA record")]
    [InlineData("2001:db8::5 192.0.2.5", "Add an A record")]
    public void A_missing_name_needs_a_record_that_the_server_can_have(string own, string expected) =>
        Assert.Contains(expected, DnsCheck.DescribeMissingName("example.org", Parse(own)), StringComparison.Ordinal);

    [Fact]
    public void Trusted_proxies_reach_Caddy_and_the_services_until_they_are_replaced()
    {
        var first = (Request with { TrustedProxies = "198.51.100.0/24, 192.0.2.7\n2001:DB8::/32" }).Apply(earlier: null);
        var settings = InitialSettings.Apply(new SettingsFile("Proxy__KnownNetworks=10.0.0.0/8"), first);

        Assert.Contains(
            "\ttrusted_proxies 198.51.100.0/24 192.0.2.7/32 2001:db8::/32\n",
            ProxyConfiguration.Create(first),
            StringComparison.Ordinal
        );
        Assert.Equal(
            ("10.0.0.0/8,198.51.100.0/24,192.0.2.7/32,2001:db8::/32", "2"),
            (settings["Proxy__KnownNetworks"], settings["Proxy__Hops"])
        );
        Assert.Equal(first.TrustedProxies, Request.Apply(first).TrustedProxies);

        var second = (Request with { TrustedProxies = "none" }).Apply(first);
        Assert.DoesNotContain("trusted_proxies", ProxyConfiguration.Create(second), StringComparison.Ordinal);
        Assert.Equal("10.0.0.0/8", InitialSettings.Apply(settings, second, first)["Proxy__KnownNetworks"]);
    }

    [Theory]
    [InlineData("cloudflare", "is not a network")]
    [InlineData("10.1", "is not a network")]
    [InlineData("192.0.2.0/33", "is not a network")]
    [InlineData("fe80::1%}", "is not a network")]
    [InlineData("192.0.2.0/24,0.0.0.0/0", "each visitor could choose their address")]
    public void An_invalid_proxy_is_refused(string text, string expected)
    {
        var error = Assert.Throws<OperationException>(() => (Request with { TrustedProxies = text }).Apply(earlier: null));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Nginx", "return 308 https://example.org$request_uri;")]
    [InlineData("Apache", "Redirect 308 / https://example.org/")]
    public void The_owners_web_server_gets_no_path_of_a_missing_certificate(string server, string redirect)
    {
        var site = (Request with { WebServer = Enum.Parse<WebServer>(server) }).Apply(earlier: null) with
        {
            ShopAliases = ["old.example.org", "www.example.org"],
        };

        var text = OwnersWebServer.CreateRedirects(site, hasCertificate: name => name == "old.example.org");

        Assert.Equal(3, text.Split('\n').Count(line => line.Trim() == redirect));
        Assert.Contains("/live/old.example.org/fullchain.pem", text, StringComparison.Ordinal);
        Assert.DoesNotContain("/live/www.example.org/", text, StringComparison.Ordinal);
    }

    private static List<IPAddress> Parse(string addresses) => [.. addresses.Split(' ').Select(IPAddress.Parse)];
}
