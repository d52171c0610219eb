using System.Net;
using Admin.Application.Pictures.Downloads;
using ProductPlatform.Processes.Outbound;

namespace ProductPlatform.UnitTests.Pictures;

/// <summary>Tests the rule as a function. Nothing connects to these addresses.</summary>
public sealed class PublicAddressTests
{
    [Theory]
    [InlineData(true, "1.1.1.1 11.0.0.1 100.128.0.1 172.32.0.1 223.255.255.255 2606:4700::1 ::ffff:1.1.1.1 64:ff9b::101:101")]
    [InlineData(false, "0.0.0.0 10.1.2.3 100.64.0.1 127.8.9.1 169.254.169.254 172.31.255.255 192.168.0.1 192.0.0.8 198.19.0.1")]
    [InlineData(false, "168.63.129.16 224.0.0.1 255.255.255.255 ::ffff:10.0.0.1 64:ff9b::7f00:1 64:ff9b:1::1 ::10.0.0.1")]
    [InlineData(false, ":: ::1 fe80::1 fd00:ec2::254 ff02::1 2002:a00:1::1 2001::1 2001:db8::1")]
    public void Only_addresses_of_the_internet_are_public(bool isPublic, string addresses) =>
        Assert.All(addresses.Split(' '), address => Assert.Equal(isPublic, PublicAddresses.IsPublic(IPAddress.Parse(address))));

    [Theory]
    [InlineData("NAS.example", "192.168.0.5", true)]
    [InlineData("other.example", "192.168.0.5", false)]
    [InlineData("other.example", "10.2.0.1", true)]
    [InlineData("other.example", "fd00::1", true)]
    [InlineData("nas.example.attacker.example", "10.3.0.1", false)]
    public void The_setting_allows_named_hosts_addresses_and_networks(string host, string address, bool isAllowed) =>
        Assert.Equal(
            isAllowed,
            new DownloadOptions { AllowedHosts = "nas.example, 10.2.0.0/16,fd00::1" }.Allows(host, IPAddress.Parse(address))
        );

    [Fact]
    public void An_entry_with_a_scheme_is_refused() =>
        Assert.Single(new DownloadOptions { AllowedHosts = "http://nas" }.Validate(new(this)));
}
