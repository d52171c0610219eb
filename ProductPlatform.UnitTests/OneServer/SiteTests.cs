using ProductPlatform.Operations;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Servers;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

/// <summary>Tests the arguments and the checks of <c>install</c>.</summary>
public sealed class SiteTests
{
    private const string Email = "ann+shop@example.org";

    [Theory]
    [InlineData("Shop.Example.org.", "shop.example.org")]
    [InlineData("https://shop.example.org/", "shop.example.org")]
    [InlineData("töpferei.example", "xn--tpferei-90a.example")]
    public void A_host_name_is_accepted_as_people_write_it(string text, string host)
    {
        var site = new SiteRequest(text, Email).Apply(earlier: null);

        Assert.Equal((host, $"admin.{host}", WebServer.Caddy), (site.Host, site.AdminHost, site.WebServer));
    }

    [Theory]
    [InlineData("localhost", Email, null, "is not a host name")]
    [InlineData("192.0.2.1", Email, null, "is not a host name")]
    [InlineData("example.org:8443", Email, null, "without a port")]
    [InlineData("example.org/shop", Email, null, "or a path")]
    [InlineData("*.example.org", Email, null, "is not a host name")]
    [InlineData("example.org {\n}", Email, null, "is not a host name")]
    [InlineData("example.org", "ann", null, "is not an email address")]
    [InlineData("example.org", "ann@example.org\n", null, "is not an email address")]
    [InlineData("example.org", Email, "EXAMPLE.org", "a host name of its own")]
    public void An_invalid_argument_is_refused(string host, string email, string? adminHost, string expected)
    {
        var error = Assert.Throws<OperationException>(() => new SiteRequest(host, email) { AdminHost = adminHost }.Apply(earlier: null));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void A_repetition_keeps_the_options_that_it_does_not_name()
    {
        var first = new SiteRequest("example.org", Email) { AdminHost = "staff.example.org", WebServer = WebServer.Nginx }.Apply(
            earlier: null
        );

        Assert.Equal(first, new SiteRequest("example.org", Email).Apply(first));
        Assert.Equal("admin.example.net", new SiteRequest("example.net", Email).Apply(first).AdminHost);
    }

    [Theory]
    [InlineData("Caddy", "unix//run/productplatform-main-api.sock", "unix//run/productplatform-admin-api.sock")]
    [InlineData("Nginx", ":5002", ":8002")]
    [InlineData("Apache", ":5002", ":8002")]
    public void The_configuration_of_a_web_server_has_only_the_names_and_ports_of_the_site(string server, string shop, string dashboard)
    {
        var site = new Site("example.org", "staff.example.org", Email, Enum.Parse<WebServer>(server))
        {
            Ports = new Dictionary<string, int> { ["main-api"] = 5002, ["admin-api"] = 8002 },
        };

        var text = ProxyConfiguration.Create(site);

        Assert.All((string[])["staff.example.org", shop, dashboard], expected => Assert.Contains(expected, text, StringComparison.Ordinal));
        Assert.DoesNotMatch(@"example\.com|:[58]000", text);
    }

    [Theory]
    [InlineData("active", "80,443/tcp (WWW Full)", false)]
    [InlineData("active", "80/tcp", true)]
    [InlineData("active", "8080,8443/tcp", true)]
    [InlineData("inactive", "8080/tcp", false)]
    public void An_active_ufw_must_allow_both_ports(string state, string rule, bool isProblem)
    {
        var status = $"""
            Status: {state}
            Default: deny (incoming), allow (outgoing), disabled (routed)

            To                         Action      From
            --                         ------      ----
            22/tcp                     ALLOW IN    Anywhere
            {rule, -26} ALLOW IN    Anywhere
            """;

        Assert.Equal(isProblem, FirewallCheck.FindProblem(status) is not null);
    }

    [Fact]
    public void A_server_with_2_GB_is_enough_and_one_with_1_GB_is_not()
    {
        Assert.Null(Preflight.FindMemoryProblem("MemTotal:        1911456 kB\nMemFree: 1 kB"));
        Assert.Contains("has 957 MiB", Preflight.FindMemoryProblem("MemTotal:         980000 kB\n"), StringComparison.Ordinal);
    }
}
