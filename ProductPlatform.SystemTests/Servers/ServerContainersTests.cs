using Aspire.Hosting.ApplicationModel;
using CliWrap.Buffered;
using ProductPlatform.SystemTests.Build;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Servers;

public sealed class ServerContainersTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-engine-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Fact]
    public async Task The_tool_of_the_broker_runs_in_the_container_of_the_broker()
    {
        var log = Path.Combine(_folder, "calls");
        var programs = new FakePrograms(_folder).Add("engine", $"echo \"$*\" >>'{log}'");
        var containers = new ServerContainers(PartialAppHost.Create(), Path.Combine(programs.Folder, "engine"));

        await containers.Control("list_vhosts").ExecuteBufferedAsync();

        var name = containers.Broker.Annotations.OfType<ContainerNameAnnotation>().Single().Name;
        Assert.Equal([$"exec {name} rabbitmqctl list_vhosts"], await File.ReadAllLinesAsync(log));
    }
}
