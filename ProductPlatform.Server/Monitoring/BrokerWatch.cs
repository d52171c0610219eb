using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>
/// Restarts a broker whose queues are down. After a write to a full disk, RabbitMQ stops its quorum queues for good, but its process
/// continues, so systemd doesn't restart it. The events wait in the outboxes meanwhile.
/// </summary>
internal static class BrokerWatch
{
    private const string Stamp = $"{Paths.Runtime}/broker-restarted";

    /// <summary>If a restart doesn't help, the next one waits this long.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(15);

    public static async Task RunAsync(InstalledPlatform platform, CancellationToken cancellationToken)
    {
        var isAllowed =
            LocalBroker.IsOwn(platform.Settings)
            && !OperationLock.IsHeld()
            && LocalBroker.HasRoom()
            && TimeProvider.System.GetUtcNow() - File.GetLastWriteTimeUtc(Stamp) > Pause;
        // The health checks are first, because rabbitmqctl takes seconds.
        if (
            !isAllowed
            || await platform.FindFailuresAsync(cancellationToken) is []
            || !await LocalBroker.HasDownQueuesAsync(cancellationToken)
        )
        {
            return;
        }

        Console.WriteLine("Restarting RabbitMQ, because queues are down.");
        Disk.CreatePrivateFolder(Paths.Runtime);
        AtomicFile.Write(Stamp, "");
        await Systemd.RunAsync(["restart", "--no-block", LocalBroker.Unit], cancellationToken);
    }
}
