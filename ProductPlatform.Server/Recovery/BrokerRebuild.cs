using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Recovery;

/// <summary>Gives a broker that can't use its data an empty folder, and keeps the old one.</summary>
internal static class BrokerRebuild
{
    private static readonly TimeSpan QueueTimeout = TimeSpan.FromMinutes(1);

    /// <summary>Leaves a running broker. What it has lost is added to <see cref="Paths.RepairMarker"/>, which outlasts an interruption.</summary>
    public static async Task RunIfNeededAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        Progress.Step("Checking RabbitMQ");
        if (!LocalBroker.HasRoom())
            throw new OperationException($"The disk of {LocalBroker.Data} is full. Make room on it, and repeat the command.");
        // An upgrade of the package can have replaced its configuration, which has the name of the node and so of its folder.
        if (LocalBroker.IsOwn(settings))
            await LocalBroker.RestrictAsync(cancellationToken);

        var isWorking =
            await Systemd.IsActiveAsync(LocalBroker.Unit, cancellationToken)
            && !await LocalBroker.HasDownQueuesAsync(cancellationToken)
            && !await BrokerCheck.RefusesAllAsync(settings, cancellationToken);
        if (isWorking || await TryRestartAsync(cancellationToken))
        {
            Console.WriteLine("  It runs, so its data stays as it is.");
            return;
        }

        var cause = BrokerLog.FindCause() ?? "RabbitMQ doesn't start, or its queues don't.";
        if (!LocalBroker.IsOwn(settings))
        {
            throw new OperationException(
                $"{cause} It was in use before the shop, so this command doesn't replace its data in {LocalBroker.Data}. "
                    + "Make it start, with or without that data, and repeat the command."
            );
        }

        Console.WriteLine($"  {cause}");
        Progress.Step("Rebuilding RabbitMQ");
        await RebuildAsync(cancellationToken);
    }

    /// <param name="others">The virtual hosts of other programs.</param>
    internal static string DescribeLoss(string folder, IReadOnlyList<string> others) =>
        $"""
            The files of the old broker are in {folder}. Delete them when you no longer need them.
            Not brought back: dead letters, and the views, clicks and searches that were waiting in a queue.{(
                others is [] ? "" : $"\nAlso not brought back: the virtual hosts {string.Join(", ", others)} of other programs, and their accounts."
            )}

            """;

    /// <summary>It isn't canceled, so that an interruption doesn't leave a broker without a folder.</summary>
    private static async Task RebuildAsync(CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        var none = CancellationToken.None;
        var data = Disk.FindLinkTarget(LocalBroker.Data) ?? LocalBroker.Data;
        var kept = $"{data}-{TimeProvider.System.GetUtcNow():yyyyMMdd'T'HHmmss'Z'}";
        var notes = Files.Read(Paths.RepairMarker);

        await Systemd.RunAsync(["stop", LocalBroker.Unit], none);
        Directory.CreateDirectory(data);
        var others = LocalBroker.ListVirtualHosts().Except(["/", LocalBroker.Name]).ToList();
        Directory.Move(data, kept);
        AtomicFile.Write(Paths.RepairMarker, notes + DescribeLoss(kept, others));
        await Tool.Create("install", "--directory", "--owner=rabbitmq", "--group=rabbitmq", "--mode=750", data).RunAsync(none);
        if (await TryRestartAsync(none))
            return;

        var cause = BrokerLog.FindCause();
        await Systemd.RunAsync(["stop", LocalBroker.Unit], none);
        Disk.DeleteFolder(data);
        Directory.Move(kept, data);
        AtomicFile.Write(Paths.RepairMarker, notes);
        throw new OperationException(
            $"{cause}\nRabbitMQ doesn't start without its data either, so it has kept that. See: sudo productplatform logs rabbitmq".TrimStart()
        );
    }

    private static async Task<bool> TryRestartAsync(CancellationToken cancellationToken) =>
        await Tool.Create("systemctl", "restart", LocalBroker.Unit).TryRunAsync(cancellationToken) is not null
        && await Waiting.UntilAsync(async () => !await LocalBroker.HasDownQueuesAsync(cancellationToken), QueueTimeout, cancellationToken);
}
