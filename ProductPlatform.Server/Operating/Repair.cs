using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Operating;

/// <summary>The command <c>repair</c>. The databases have all that the shop needs, so a broker can be replaced with an empty one.</summary>
internal static class Repair
{
    public static async Task RunAsync(CancellationToken cancellationToken)
    {
        var platform = Restart.Open();
        var hasBroker = LocalBroker.IsManaged(platform.Settings);
        if (!File.Exists(Paths.RepairMarker))
            AtomicFile.Write(Paths.RepairMarker, "");
        if (hasBroker)
            await BrokerRebuild.RunIfNeededAsync(platform.Settings, cancellationToken);

        if (!await Packages.AreCompleteAsync(cancellationToken))
        {
            Progress.Step("Completing the installation of the system's packages");
            await Packages.CompleteAsync(cancellationToken);
        }

        Progress.Step("Starting the servers");
        foreach (var unit in await ServerUnits.ListAsync(platform.Site, platform.Settings, cancellationToken))
            await Systemd.RunAsync(["start", unit], cancellationToken);
        if (hasBroker)
            await LocalBroker.PrepareAsync(platform.Settings, cancellationToken);
        await Restart.RestartServicesAsync(platform, cancellationToken);

        Progress.Step("Sending the products to the shop");
        await platform.RunAsync(Service.AdminWorker, ["resync"], cancellationToken);
        Progress.Step("Comparing the likes");
        var likes = await platform.ReconcileAsync(cancellationToken);
        Progress.End();

        Console.WriteLine($"The shop and the dashboard agree. Products: {likes.Products}. Likes: {likes.Likes}.");
        Console.Write(Files.Read(Paths.RepairMarker));
        File.Delete(Paths.RepairMarker);
    }
}
