using ProductPlatform.Hosting;

namespace ProductPlatform.Tests.Servers;

public sealed class LoopbackPortTests
{
    [Fact]
    public void Each_port_is_returned_once()
    {
        var ports = Enumerable.Range(0, 200).Select(_ => LoopbackPort.Find()).ToList();

        Assert.Equal(ports.Count, ports.Distinct().Count());
        Assert.All(ports, port => Assert.InRange(port, LoopbackPort.MinPort, ushort.MaxValue));
    }
}
