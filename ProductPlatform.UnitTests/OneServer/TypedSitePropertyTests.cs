using System.Globalization;
using System.Net;
using CsCheck;
using ProductPlatform.Fixtures.Typing;
using ProductPlatform.Server.Settings;

namespace ProductPlatform.UnitTests.OneServer;

public sealed class TypedSitePropertyTests
{
    private static readonly IdnMapping Punycode = new();

    [Fact]
    public void A_host_is_read_from_its_name_or_from_the_address_bar() =>
        Addresses
            .Host.With(hosts => hosts.SelectMany(host => Gen.OneOf(host, $"https://{host}/")).AsEntered())
            .ForAll(host => Assert.Equal(Punycode.GetAscii(host.Meant), SiteRequest.ReadHost(host.Entered)));

    [Fact]
    public void The_email_address_can_be_at_any_host()
    {
        var addresses =
            from name in Words.From(Words.English + Words.Digits).Joined(".", 1, 2)
            from host in Addresses.Host
            from text in Gen.Const($"{name}@{host}").InAnyForm().Pasted()
            select (Meant: $"{name}@{Punycode.GetAscii(host)}", Entered: text);

        addresses.ForAll(address => Assert.Equal(address.Meant, new SiteRequest("shop.example", address.Entered).Apply(null).Email));
    }

    [Fact]
    public void Each_address_of_a_list_of_proxies_is_read()
    {
        var lists =
            from addresses in Gen.OneOf(Gen.Byte.Array[4], Gen.Byte.Array[16]).Select(bytes => new IPAddress(bytes)).ArrayUnique[1, 4]
            from separator in Gen.OneOf(",", ", ", " ", "\r\n")
            select (addresses, Text: string.Join<IPAddress>(separator, addresses));

        lists.ForAll(list =>
        {
            var site = new SiteRequest("shop.example", "kim@shop.example") { TrustedProxies = list.Text }.Apply(null);

            Assert.Equal(list.addresses, site.TrustedProxies.Select(network => IPNetwork.Parse(network).BaseAddress));
        });
    }
}
