using System.Diagnostics;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Losses;

/// <summary>Makes the broker lose confirmed events. After each fault, it waits until the platform has repaired the marked changes.</summary>
internal sealed class LossFaults(Scenario scenario, Fleet fleet, SecondConsumer consumer, ConsistencyMetrics metrics, ChaosOptions options)
{
    /// <summary>The bindings of all events that the platform can repair.</summary>
    internal static readonly IReadOnlyList<QueueBinding> Bindings =
    [
        new(Topology.MainQueue, Topology.ProductExchange, "#"),
        new(Topology.AdminQueue, Topology.LikeExchange, "#"),
        new(Topology.UnlikeQueue, Topology.UnlikeExchange, "#"),
        new(Topology.ShopQueue, Topology.ShopExchange, "#"),
        new(Topology.PageQueue, Topology.PageExchange, "#"),
    ];

    private readonly FaultLog _log = new(options);
    private readonly List<string> _lost = [];
    private List<string> _unrepaired = [];
    private int _repairs;
    private int _faultsWithoutRepairs;
    private long _purged;

    /// <summary>Whether every fault so far has been repaired in time.</summary>
    internal bool AreRepaired => _unrepaired.Count == 0 && _faultsWithoutRepairs == 0 && _log.IsInTime;

    internal bool HaveLostEveryKind => _lost.Distinct().Count() == MarkedChanges.Kinds && _purged > 0;

    private Replica[] Workers => [.. fleet.AdminWorker, .. fleet.MainWorker];

    /// <summary>Runs each fault at least once. It ends early after a loss that isn't repaired.</summary>
    internal async Task RunAsync(CancellationToken stopping)
    {
        (string Name, Func<MarkedChanges, Task> InjectAsync)[] faults =
        [
            ("bindings removed", RemoveBindingsAsync),
            ("queues purged", changes => WithoutWorkersAsync(changes, PurgeQueuesAsync)),
            ("broker replaced", changes => WithoutWorkersAsync(changes, ReplaceBrokerAsync)),
        ];
        var random = options.RandomFor("losses");
        var started = Stopwatch.GetTimestamp();
        do
        {
            foreach (var (name, injectAsync) in faults)
            {
                await LoseAsync(name, injectAsync);
                if (!AreRepaired || stopping.IsCancellationRequested)
                    return;
            }

            // This loses only what is in transit, but running workers must find their new queues.
            await ReplaceBrokerAsync();
            _log.Count("broker replaced while the workers run");
            random.Shuffle(faults);
        } while (Stopwatch.GetElapsedTime(started) < options.Duration && !stopping.IsCancellationRequested);
    }

    internal void Describe(Report report) =>
        report
            .Lines(_log.Counts)
            .Line("messages purged", _purged)
            .Lines(_lost.CountBy(kind => $"marked changes lost: {kind}"))
            .Line("marked changes not repaired", _unrepaired.Count)
            .Lines(_unrepaired.CountBy(kind => $"not repaired: {kind}"))
            .Line("repairs in the metric, until the marked changes arrived", _repairs)
            .Line("faults without a repair in the metric", _faultsWithoutRepairs)
            .Lines(_log.Longest);

    private async Task LoseAsync(string fault, Func<MarkedChanges, Task> injectAsync)
    {
        // While a binding is still missing, the next fault would find an empty queue.
        await Eventually.IsTrueAsync(
            AreBoundAsync,
            "the platform has renewed its bindings",
            options.ConvergeWithin,
            TimeSpan.FromSeconds(3)
        );
        using var changes = new MarkedChanges(scenario, fleet);
        await changes.PrepareAsync();
        await injectAsync(changes);
        _log.Count(fault);

        var started = Stopwatch.GetTimestamp();
        var before = await metrics.CountRepairsAsync();
        await FaultSchedule.WaitUntilAsync(
            async () => (await changes.FindMissingAsync()).Count == 0 && await metrics.CountRepairsAsync() > before,
            options.ConvergeWithin,
            CancellationToken.None
        );
        _log.Measure($"{fault}, wait for the repair", Stopwatch.GetElapsedTime(started), options.ConvergeWithin);
        _unrepaired = await changes.FindMissingAsync();
        var repairs = await metrics.CountRepairsAsync() - before;
        _repairs += repairs;
        if (repairs == 0)
            _faultsWithoutRepairs++;
    }

    private async Task<bool> AreBoundAsync()
    {
        var lines = (await scenario.Servers.RabbitMqCtlAsync("list_bindings", "source_name", "destination_name")).Split('\n');
        return Bindings.All(binding => lines.Contains($"{binding.Exchange}\t{binding.Queue}"));
    }

    /// <summary>The platform renews its bindings, so they are removed repeatedly until the changes are published.</summary>
    private async Task RemoveBindingsAsync(MarkedChanges changes)
    {
        await using var channel = await scenario.OpenChannelAsync();
        Task? publishing = null;
        do
        {
            foreach (var binding in Bindings)
                await channel.QueueUnbindAsync(binding.Queue, binding.Exchange, binding.RoutingKey);
            publishing ??= changes.PublishAsync();
            await Task.Delay(100);
        } while (!publishing.IsCompleted);

        await publishing;
        _lost.AddRange(await changes.FindMissingAsync());
    }

    /// <summary>Kills the workers first, so that the events are still in the queues when these are emptied.</summary>
    private async Task WithoutWorkersAsync(MarkedChanges changes, Func<Task> emptyQueuesAsync)
    {
        await Task.WhenAll(Workers.Select(worker => worker.KillAsync()));
        await changes.PublishAsync();
        await emptyQueuesAsync();
        _lost.AddRange(await changes.FindMissingAsync());
        await Task.WhenAll(Workers.Select(worker => worker.StartAsync()));
    }

    private async Task PurgeQueuesAsync()
    {
        await using var channel = await scenario.OpenChannelAsync();
        foreach (var binding in Bindings)
            _purged += await channel.QueuePurgeAsync(binding.Queue);
    }

    private async Task ReplaceBrokerAsync()
    {
        await scenario.Servers.RabbitMq.ReplaceWithEmptyAsync();
        await consumer.ConnectAsync();
    }
}
