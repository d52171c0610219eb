using Aspire.Hosting;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>
/// Creates applications with single resources of the AppHost. They use the name of the AppHost's assembly, which contains the path of the
/// orchestrator. DistributedApplicationTestingBuilder.Create would need a test project that is an AppHost.
/// </summary>
internal static class PartialAppHost
{
    public static IDistributedApplicationBuilder Create(params string[] arguments)
    {
        var builder = DistributedApplication.CreateBuilder(
            new DistributedApplicationOptions
            {
                // Wait until the processes have exited. By default, the orchestrator stops them after the application has exited.
                // There are no containers, and the orchestrator would call the program of Docker every two seconds.
                Args = ["--DcpPublisher:WaitForResourceCleanup=true", "--DcpPublisher:ContainerRuntime=podman", .. arguments],
                AssemblyName = typeof(Projects.ProductPlatform_AppHost).Assembly.GetName().Name,
                DisableDashboard = true,
                EnableResourceLogging = true,
            }
        );
        builder.LogToFile("servers");
        return builder;
    }
}
