using MySqlConnector;
using ProductPlatform.Scenarios.Chaos;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.Scenarios.Upgrade;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>Runs load on three MySQL and three RabbitMQ nodes without a balancer, breaks the nodes, and then checks the data.</summary>
internal static class ClusterRun
{
    /// <summary>The extra time for consistent data. A node that was frozen keeps its dead consumers until they miss their heartbeats.</summary>
    private static readonly TimeSpan AfterThaw = TimeSpan.FromMinutes(1);

    internal static async Task<(bool Succeeded, string Table)> RunAsync(ChaosOptions options, CancellationToken cancellationToken)
    {
        var programs = Requires.NativeServers();
        if (programs.MySql.IsMariaDb)
            return (false, "Group Replication needs MySQL. Run ./chaos --cluster, or set SERVER_PROGRAMS to a folder with its mysqld.");

        var folder = Directory.CreateTempSubdirectory("productplatform-cluster-");
        options.OnProgress?.Invoke($"Starting both clusters in {folder}, which is kept if the run fails");
        (bool Succeeded, string Table) result;
        await using (var group = new MySqlGroup(programs.MySql.Server, folder.FullName))
        await using (var brokers = new BrokerCluster(programs.RabbitMq, folder.FullName))
        {
            await Task.WhenAll(group.StartAsync(), brokers.StartAsync());

            // Clients wait for the lookup of a commit. They pause, because fourteen processes share the machine.
            var paced = options with
            {
                RequestTimeout = TimeSpan.FromMinutes(3),
                ClientPause = TimeSpan.FromMilliseconds(200),
                ConvergeWithin = options.ConvergeWithin + AfterThaw,
            };
            result = await RunAsync(group, brokers, paced, cancellationToken);
        }

        if (result.Succeeded)
            folder.Delete(recursive: true);
        return result;
    }

    private static async Task<(bool Succeeded, string Table)> RunAsync(
        MySqlGroup group,
        BrokerCluster brokers,
        ChaosOptions options,
        CancellationToken cancellationToken
    )
    {
        await using var before = await ConnectAsync(group, brokers);
        await using var migration = new Scenario
        {
            AdminDatabase = WithAllHosts(before.AdminDatabase),
            MainDatabase = WithAllHosts(before.MainDatabase),
            Broker = brokers.Address,
        };
        await ReleaseBuild.Current.MigrateAsync(migration, cancellationToken);
        await ChaosRun.AddUsersAsync(before);
        options.OnProgress?.Invoke($"Starting {options.Replicas} processes of each service");
        var defaults = FleetOptions.ForChaos(options.Replicas);
        var fleetOptions = defaults with
        {
            Environment = new Dictionary<string, string>(defaults.Environment)
            {
                ["Messaging__ConsumerDisconnectedTimeout"] = $"{BrokerCluster.ConsumerDisconnectedTimeout}",
            },
            Route = (_, database) => WithAllHosts(database),
            Broker = brokers.Address,
        };
        await using var fleet = await Fleet.StartAsync(before, fleetOptions, cancellationToken);

        using var load = new RequestLoad(fleet, await Staff.AddTokenAsync(before), options);
        var log = new FaultLog(options);
        var report = new Report().Line("seed", options.Seed);
        using var probe = new RecoveryProbe(fleet);
        var faults = new ClusterFaults(group, brokers, probe, log, options);
        var hasRecovered = await InjectUnderLoadAsync();

        options.OnProgress?.Invoke("Checking the data");
        await using var after = await ConnectAsync(group, brokers);
        var tamperer = new Tamperer(after, options);
        var verdict = await Verdict.CheckAsync(after, load, tamperer, foreign: null, options, brokers.ControlAsync);
        report.Lines(load.Responses).Lines(load.Visitors.Counts).Lines(log.Counts).Lines(log.Longest);
        verdict.Describe(report, load, tamperer);

        // No service is killed, and each election ends within the time of the lookup. So each request must get a definite answer.
        var unclear = load
            .Responses.Where(answer => answer.Key.Split(": ")[1] is "500" or "timeout" or "connection lost")
            .Sum(answer => answer.Value);
        report
            .Line("requests without a definite answer", unclear)
            .Line("events without a version applied out of order", faults.OutOfOrder)
            .Line("the platform recovered from every fault", hasRecovered ? "yes" : "no")
            .Line("all recoveries met their goals", log.IsInTime ? "yes" : "no");
        var good = hasRecovered && verdict.Succeeded && load.Visitors.HaveLiked && log.IsInTime && unclear == 0 && faults.OutOfOrder == 0;
        if (!good)
            report.KeepLogs(fleet);
        return (good, report.ToString());

        string WithAllHosts(string database) =>
            new MySqlConnectionStringBuilder(database)
            {
                Server = string.Join(',', group.Nodes.Select(node => node.Host)),
            }.ConnectionString;

        async Task<bool> InjectUnderLoadAsync()
        {
            using var ending = new CancellationTokenSource();
            var clients = Task.WhenAll(load.RunAsync(ending.Token), load.Visitors.RunAsync(fleet, ending.Token));
            try
            {
                await load.FirstLikeAccepted.WaitAsync(ClusterNode.StartTimeout, cancellationToken);
                using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
                stopping.CancelAfter(options.Duration);
                await faults.RunAsync(stopping.Token);
                return true;
            }
            catch (Exception exception)
            {
                // Catch everything: the report and the logs show why the platform didn't recover.
                options.OnProgress?.Invoke($"The faults ended early: {exception}");
                await RepairAsync(group, brokers, options);
                return false;
            }
            finally
            {
                await ending.CancelAsync();
                await clients;
            }
        }
    }

    /// <summary>Connects this program to the current primary and to a running broker node.</summary>
    private static async Task<Scenario> ConnectAsync(MySqlGroup group, BrokerCluster brokers) =>
        group.CreateScenario(await group.WaitForPrimaryAsync(), brokers.GetRunningAddress());

    /// <summary>Brings back the nodes of a fault that has ended early, so that the data can become consistent.</summary>
    private static async Task RepairAsync(MySqlGroup group, BrokerCluster brokers, ChaosOptions options)
    {
        try
        {
            await Task.WhenAll(group.Nodes.Concat(brokers.Nodes).Where(node => !node.IsRunning).Select(node => node.RepairAsync()));
            await group.RejoinAsync();
        }
        catch (Exception exception)
        {
            // Catch everything: the other nodes can still have all data.
            options.OnProgress?.Invoke($"A node could not be repaired: {exception.Message}");
        }
    }
}
