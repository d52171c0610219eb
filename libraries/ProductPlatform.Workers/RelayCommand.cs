using System.CommandLine;
using Microsoft.Extensions.Hosting;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Workers;

/// <summary>Creates the command <c>relay</c>. A restore in a container uses it to publish the events while the APIs are stopped.</summary>
public static class RelayCommand
{
    /// <param name="addPublishing">Adds the relay that the API of the service has.</param>
    public static Command Create<TWorker>(Action<IHostApplicationBuilder> addPublishing)
        where TWorker : IWorker
    {
        var command = new Command("relay", "Publishes the events of the outbox, as the API does, until it is stopped.");
        command.SetAction(
            async (_, cancellationToken) =>
            {
                var builder = WorkerHost.CreateBuilder<TWorker>();
                addPublishing(builder);
                await using var app = builder.Build();
                app.MapDefaultEndpoints();
                await app.StartAsync(cancellationToken);
                await app.WaitForShutdownAsync(cancellationToken);
            }
        );
        return command;
    }
}
