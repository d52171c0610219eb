using Microsoft.Extensions.Configuration;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.UnitTests.Messaging;

public sealed class BrokerAddressTests
{
    [Theory]
    [InlineData("amqp://u:p,q@a/v,w", "amqp://u:p,q@a/v,w")]
    [InlineData("amqp://u:p,q@a:1,b, [::1]:3/v", "amqp://u:p,q@a:1/v amqp://u:p,q@b/v amqp://u:p,q@[::1]:3/v")]
    [InlineData("amqps://a,b", "amqps://a amqps://b")]
    [InlineData("amqp://u:p@a/v, amqp://u:p@b/v;amqp://u:p@c/v\n", "amqp://u:p@a/v amqp://u:p@b/v amqp://u:p@c/v")]
    public void An_address_can_list_hosts_or_URLs(string address, string nodes) =>
        Assert.Equal(nodes.Split(' '), Find(address).Select(node => node.OriginalString));

    [Theory]
    [InlineData("amqp://u:hidden@a,b:port", "not valid")]
    [InlineData("amqp://u:hidden@a,", "not valid")]
    [InlineData("amqps://u:hidden@a,amqp://u:hidden@b", "differ in more than host and port")]
    [InlineData("amqp://u:hidden@a/one,amqp://u:hidden@b/two", "differ in more than host and port")]
    public void A_wrong_list_is_refused_without_showing_the_password(string address, string reason)
    {
        var refusal = Assert.Throws<ConfigurationException>(() => Find(address));

        Assert.Contains(reason, refusal.Message, StringComparison.Ordinal);
        Assert.DoesNotContain("hidden", refusal.Message, StringComparison.Ordinal);
    }

    private static IReadOnlyList<Uri> Find(string address) => BrokerAddress.Find(address, new ConfigurationBuilder().Build());
}
