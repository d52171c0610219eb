using ProductPlatform.AppHost.Storage;

namespace ProductPlatform.AppHost.Servers;

/// <summary>Prepares the volumes of a data directory, and makes sure that only one server uses each of them.</summary>
internal sealed class DataVolumes(ContainerEngine engine, TextWriter output)
{
    // After a run was killed, the orchestrator needs some seconds to stop its containers.
    private static readonly TimeSpan MaxReleaseTime = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan CheckInterval = TimeSpan.FromMilliseconds(500);

    /// <summary>Finds the volumes of the folder, or creates them.</summary>
    /// <param name="checkoutVolume">See <see cref="VolumeChoice"/>.</param>
    /// <exception cref="DistributedApplicationException">The volumes are missing or in use. The message says what to do.</exception>
    public async Task<(VolumeNames Names, bool AreNew)> OpenAsync(
        DataSet dataSet,
        Installation installation,
        string checkoutVolume,
        string? configured
    )
    {
        var choice = new VolumeChoice(await engine.RunAsync("volume", "ls", "--quiet"), checkoutVolume, engine.Name);
        if (choice.Find(dataSet, installation, configured) is not { } found)
            return (await CreateAsync(installation.Folder), true);

        await WaitUntilUnusedAsync(found);
        await RemoveStoppedContainersAsync(found);
        if (found != installation.Volumes)
        {
            var replaced = installation.Volumes is { } others ? $", instead of {others}" : "";
            await output.WriteLineAsync($"{installation.Folder} now uses the existing volumes {found}{replaced}.");
        }

        return (found, false);
    }

    private async Task<VolumeNames> CreateAsync(string folder)
    {
        var names = VolumeChoice.CreateNames();
        await engine.RunAsync("volume", "create", names.Database);
        await engine.RunAsync("volume", "create", names.Broker);
        await output.WriteLineAsync($"{folder} gets the new volumes {names}.");
        return names;
    }

    /// <summary>The lock of the folder doesn't stop a run with a copy of it, and containers can outlive a killed run.</summary>
    private async Task WaitUntilUnusedAsync(VolumeNames volumes)
    {
        var started = TimeProvider.System.GetTimestamp();
        var users = await ListContainersAsync(volumes);
        if (users.Length > 0)
            await output.WriteLineAsync("The volumes are in use. Waiting for their release, in case they belong to a run that is ending.");

        while (users.Length > 0)
        {
            if (TimeProvider.System.GetElapsedTime(started) > MaxReleaseTime)
            {
                throw new DistributedApplicationException(
                    $"The volumes {volumes} are in use by another run, for example with a copy of the data directory. Stop that run. "
                        + $"If it has ended, stop its containers: {engine.Name} stop {string.Join(' ', users)}"
                );
            }

            await Task.Delay(CheckInterval);
            users = await ListContainersAsync(volumes);
        }
    }

    /// <summary>A power failure leaves stopped containers, whose names the new ones need. The engine doesn't remove running ones.</summary>
    private async Task RemoveStoppedContainersAsync(VolumeNames volumes)
    {
        foreach (var name in (await ListContainersAsync(volumes, "--all")).Intersect([volumes.Database, volumes.Broker]))
            await engine.TryRunAsync("rm", name);
    }

    private Task<string[]> ListContainersAsync(VolumeNames volumes, params string[] options) =>
        engine.RunAsync([
            "ps",
            .. options,
            $"--filter=volume={volumes.Database}",
            $"--filter=volume={volumes.Broker}",
            "--format={{.Names}}",
        ]);
}
