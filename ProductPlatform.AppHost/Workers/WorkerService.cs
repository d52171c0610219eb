using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Servers;

namespace ProductPlatform.AppHost.Workers;

/// <summary>Adds a team's service.</summary>
internal static class WorkerService
{
    /// <summary>Adds a worker with its database <c>{name}db</c> and its migration <c>{name}-migrate</c>.</summary>
    /// <param name="name">The name of the resource, with which the queues of the worker begin.</param>
    /// <param name="project">The path of the project file, relative to the folder of the AppHost.</param>
    public static IResourceBuilder<ProjectResource> AddWorker(
        this IDistributedApplicationBuilder builder,
        string name,
        string project,
        DatabaseServer mysql,
        IResourceBuilder<IResourceWithConnectionString> messaging
    )
    {
        var database = mysql.AddDatabase($"{name}db");
        var migrate = AddProgram($"{name}-migrate").WithArgs("migrate").WaitFor(database);
        return AddProgram(name)
            .WithWorkerEndpoint()
            .WithHttpHealthCheck("/health")
            .WithBroker(messaging)
            .WaitFor(messaging)
            .WithDeadLetterCommands(name, messaging)
            .WithWorkerCommands()
            .WaitForCompletion(migrate);

        IResourceBuilder<ProjectResource> AddProgram(string resource) =>
            builder.AddProject(resource, project, launchProfileName: null).WithServiceDefaults().WithReference(database);
    }
}
