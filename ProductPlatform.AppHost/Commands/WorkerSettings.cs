using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.AppHost.Storage;

namespace ProductPlatform.AppHost.Commands;

/// <summary>An environment variable of a running worker.</summary>
internal sealed record WorkerSetting(string Name, string? Value, bool IsFromAppHost);

/// <summary>
/// Keeps the settings of a worker in the data folder while the platform runs, because <see cref="WorkerCommand"/> needs the ports and
/// passwords of this start. Only the current user can read the file.
/// </summary>
/// <param name="databases">The further databases, which a backup reads with the commands of a worker.</param>
internal sealed class WorkerSettings(
    string folder,
    string worker,
    IReadOnlyList<IResourceWithConnectionString> databases,
    ResourceNotificationService notifications
) : BackgroundService
{
    /// <summary>Returns null if no running platform has started the worker.</summary>
    public static async Task<WorkerSetting[]?> ReadAsync(string folder, string worker)
    {
        var path = GetPath(folder, worker);
        if (!File.Exists(path))
            return null;

        // A killed platform leaves its file, but not its lock. Other programs can have its ports by now.
        using var unusedLock = TryLock(path);
        return unusedLock is null ? JsonSerializer.Deserialize<WorkerSetting[]>(await File.ReadAllTextAsync(path)) : null;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var started = await notifications.WaitForResourceAsync(
            worker,
            update => update.Snapshot.State?.Text == KnownResourceStates.Running && !update.Snapshot.EnvironmentVariables.IsEmpty,
            stoppingToken
        );
        var settings = started
            .Snapshot.EnvironmentVariables.Where(variable => variable.IsFromSpec || IsSetting(variable.Name))
            .Select(variable => new WorkerSetting(variable.Name, variable.Value, variable.IsFromSpec))
            .ToList();
        foreach (var database in databases)
        {
            var connection = await database.GetConnectionStringAsync(stoppingToken);
            settings.Add(new WorkerSetting($"ConnectionStrings__{database.Name}", connection, IsFromAppHost: true));
        }

        // Platforms with external servers can share a folder. Commands then reach the first one.
        var path = GetPath(folder, worker);
        using var held = TryLock(path);
        if (held is null)
            return;

        try
        {
            if (worker == Service.MainWorker.Name)
                DatabaseList.Save(folder, [.. databases.Select(database => database.Name)]);
            if (!WorkerCommand.BuiltInWorkers.ContainsKey(worker) && started.Resource is ProjectResource project)
                new OwnWorker(worker, project.GetProjectMetadata().ProjectPath).Save(folder);
            AtomicFile.WritePrivate(path, JsonSerializer.Serialize(settings));
            await Task.Delay(Timeout.Infinite, stoppingToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
        finally
        {
            File.Delete(path);
        }
    }

    /// <summary>The other inherited variables aren't stored, because they can contain the user's secrets for other programs.</summary>
    private static bool IsSetting(string name) =>
        name.Contains("__", StringComparison.Ordinal)
        || name.StartsWith("SQL_", StringComparison.Ordinal)
        || name is "RABBIT_MQ_URL" or "AWS_REGION";

    private static string GetPath(string folder, string worker) => Path.Combine(folder, "commands", $"{worker}.json");

    /// <summary>Returns null if another process has the lock, or if the folder isn't writable.</summary>
    private static FileLock? TryLock(string path)
    {
        try
        {
            return FileLock.TryAcquire($"{path}.lock");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return null;
        }
    }
}

internal static class WorkerSettingsExtensions
{
    /// <summary>Lets operators run the commands of a worker against this platform.</summary>
    public static IResourceBuilder<ProjectResource> WithWorkerCommands(this IResourceBuilder<ProjectResource> worker)
    {
        var builder = worker.ApplicationBuilder;
        if (!builder.ExecutionContext.IsRunMode)
            return worker;

        // Start before the service of the orchestrator, which waits for all resources.
        builder.Services.Insert(
            0,
            ServiceDescriptor.Singleton<IHostedService>(provider => new WorkerSettings(
                provider.GetService<DataFolder>()?.Path ?? builder.GetDataFolder(),
                worker.Resource.Name,
                worker.Resource.Name == Service.MainWorker.Name ? DatabaseServer.FindFurther(builder) : [],
                provider.GetRequiredService<ResourceNotificationService>()
            ))
        );
        return worker;
    }
}
