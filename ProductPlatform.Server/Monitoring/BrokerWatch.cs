using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>
/// Restarts a broker that is stuck. After a write to a full disk, RabbitMQ stops its quorum queues or takes no connection, but its process
/// continues, so systemd doesn't restart it. The events wait in the outboxes meanwhile.
/// </summary>
internal static class BrokerWatch
{
    private const string Stamp = $"{Paths.Runtime}/broker-restarted";

    /// <summary>Exists if the last check has found all services disconnected.</summary>
    private const string Suspicion = $"{Paths.Runtime}/broker-suspected";

    /// <summary>If a restart doesn't help, the next one waits this long.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(15);

    public static async Task RunAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        var isAllowed =
            LocalBroker.IsOwn(platform.Settings)
            && !OperationLock.IsHeld()
            && LocalBroker.HasRoom()
            && TimeProvider.System.GetUtcNow() - File.GetLastWriteTimeUtc(Stamp) > Pause;
        if (!isAllowed || await FindReasonAsync(platform, cancellationToken) is not { } reason)
            return;

        Console.WriteLine($"Restarting RabbitMQ, because {reason}.");
        Disk.CreatePrivateFolder(Paths.Runtime);
        AtomicFile.Write(Stamp, "");
        await Systemd.RunAsync(["restart", "--no-block", LocalBroker.Unit], cancellationToken);
    }

    private static async Task<string?> FindReasonAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        var wasSuspected = File.Exists(Suspicion);
        Files.Delete(Suspicion);
        // The health checks are first, because rabbitmqctl takes seconds.
        var failures = await platform.FindFailuresAsync(cancellationToken);
        if (failures is [])
            return null;
        if (await LocalBroker.HasDownQueuesAsync(cancellationToken))
            return "queues are down";
        if (!await BrokerCheck.RefusesAllAsync(platform.Settings, failures, cancellationToken))
            return null;
        if (wasSuspected)
            return "no service can connect";

        // After a start of the broker, the services need some seconds to connect.
        AtomicFile.Write(Suspicion, "");
        return null;
    }
}
