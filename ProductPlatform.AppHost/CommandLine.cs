using ProductPlatform.AppHost.Backups;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.AppHost;

internal static class CommandLine
{
    /// <summary>Runs the command in the arguments, such as <c>backup</c>. Without one, it runs the application. Returns the exit code.</summary>
    internal static async Task<int> RunAsync(string[] args, Func<IDistributedApplicationBuilder, Task> addResources)
    {
        if (args is [PlatformVersion.Argument])
            return PlatformVersion.Print();

        if (TestData.CreateIfNeeded(args) is { } test)
            return await RunTestAsync(test, args, addResources);

        IDistributedApplicationBuilder builder;
        try
        {
            if (CommandArguments.Parse(args) is { } command)
            {
                return command.Name is "backup" or "restore" or "repair"
                    ? await new BackupCommand(command.Settings, [command.Name, .. command.Rest]).RunAsync()
                    : await new WorkerCommand(command.Settings, command.Name, command.Rest).RunAsync();
            }

            builder = HostSettings.CreateBuilder(args);
            await addResources(builder);
        }
        catch (DistributedApplicationException exception)
        {
            await Console.Error.WriteLineAsync(exception.Message);
            return 1;
        }

        await builder.Build().RunAsync();
        return 0;
    }

    /// <summary>Lets errors escape, so that the test reports them.</summary>
    private static async Task<int> RunTestAsync(TestData test, string[] args, Func<IDistributedApplicationBuilder, Task> addResources)
    {
        using (test)
        {
            var builder = HostSettings.CreateBuilder([.. args, .. test.Arguments]);
            try
            {
                await addResources(builder);
                await builder.Build().RunAsync();
                return 0;
            }
            finally
            {
                if (Installation.Read(test.Folder).Volumes is { } volumes)
                {
                    var engine = new ContainerEngine(ContainerEngine.GetName(builder.Configuration));
                    await engine.TryRunAsync("volume", "rm", "--force", volumes.Database, volumes.Broker);
                }
            }
        }
    }
}
