using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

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

    [Fact]
    public void A_port_that_another_process_has_chosen_is_not_returned_although_nothing_listens_yet()
    {
        Requires.Linux("abstract Unix sockets");
        // The system keeps the reservations, so it makes no difference which process holds them.
        var chosenElsewhere = Enumerable.Range(LoopbackPort.Find() + 1, 20).Where(LoopbackPort.TryReserve).ToList();
        GC.Collect();
        GC.WaitForPendingFinalizers();

        var ports = Enumerable.Range(0, 20).Select(_ => LoopbackPort.Find()).ToList();

        Assert.Empty(ports.Intersect(chosenElsewhere));
        Assert.DoesNotContain(ports, LoopbackPort.TryReserve);
    }
}
