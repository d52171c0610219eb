using ProductPlatform.Scenarios.Checking;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.Scenarios.Processes;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Chaos;

/// <summary>Starts separate servers and services, runs load and faults for a while, and then checks the data.</summary>
internal static class ChaosRun
{
    private const int Users = 3000;

    internal static async Task<(bool Succeeded, string Table)> RunAsync(ChaosOptions options, CancellationToken cancellationToken)
    {
        options.OnProgress?.Invoke("Starting MySQL and RabbitMQ");
        await using var servers = await ReplicatedServers.StartAsync();
        await using var routes = new DatabaseRoutes(servers.PrimaryPort);
        await using var scenario = await Scenario.CreateAsync(servers.Servers, routes.ForThisProgram);
        await AddUsersAsync(scenario);
        await SlowReaders.AddUserAsync(scenario);
        await TestCatalogue.AddAsync(scenario);
        await ReportedVisits.PrepareAsync(scenario);
        await using var receiver = await WebhookReceiver.StartAsync();
        var mirror = new WebhookMirror(scenario, options.Seed);
        await mirror.SubscribeAsync(receiver);
        options.OnProgress?.Invoke($"Starting {options.Replicas} processes of each service");
        var fleetOptions = FleetOptions.ForChaos(options.Replicas) with { Route = routes.For };
        await using var fleet = await Fleet.StartAsync(scenario, fleetOptions, cancellationToken);
        string[] queues =
        [
            "main",
            "admin",
            "admin.unlikes",
            "admin.visits",
            "admin.arrivals",
            "main.shop",
            "main.pages",
            "main.dead",
            "admin.dead",
        ];
        foreach (var queue in queues)
            await scenario.WaitForQueueAsync(queue);

        using var stopping = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        using var load = new RequestLoad(fleet, await Staff.AddTokenAsync(scenario), options);
        var tamperer = new Tamperer(scenario, options);
        using var faults = new Faults(fleet, scenario, servers, routes, load, tamperer.Poison, options);
        await using var foreign = new ForeignProducer(scenario, faults, options);
        var slowReaders = new SlowReaders(fleet, options);
        var visits = new ReportedVisits(fleet, options);
        await slowReaders.SignInAsync();
        var clients = load.RunAsync(stopping.Token);
        await Task.WhenAny(load.FirstLikeAccepted, clients);
        options.OnProgress?.Invoke("The load is running. Starting the faults");
        stopping.CancelAfter(options.Duration);
        await Task.WhenAll(
            clients,
            load.Visitors.RunAsync(fleet, stopping.Token),
            visits.RunAsync(stopping.Token),
            slowReaders.RunAsync(stopping.Token),
            foreign.RunAsync(stopping.Token),
            faults.RunAsync(stopping.Token),
            tamperer.RunAsync(stopping.Token)
        );

        options.OnProgress?.Invoke("All processes are running again. Checking the data");
        var verdict = await Verdict.CheckAsync(scenario, load, tamperer, foreign, options, visits: visits);
        Dictionary<string, int> happened = new([
            .. faults.Log.Counts,
            .. tamperer.Counts,
            .. foreign.Counts,
            .. slowReaders.Counts,
            .. load.Visitors.Counts,
            new("failure of the webhook receiver", mirror.Failures),
            new("connection closed by the webhook receiver", mirror.ClosedConnections),
        ]);
        var never = happened.Count(kind => kind.Value == 0);
        var report = new Report()
            .Line("seed", options.Seed)
            .Line("load", $"{options.Duration.TotalMinutes:0.#} min, {options.Clients} clients, {options.SlowReaders} slow readers")
            .Lines(load.Responses)
            .Lines(happened)
            .Line("faults that never happened", never)
            .Lines(faults.Log.Longest);
        verdict.Describe(report, load, tamperer);
        var wrongCopies = await mirror.CountDifferencesAsync();
        report.Line("webhooks received", receiver.Attempts.Count).Line("products that differ at the receiver", wrongCopies);
        var hadFaults = options.ExpectsEveryFault ? never == 0 : faults.Log.Counts.Values.Sum() > 0;
        var good = verdict.Succeeded && wrongCopies == 0 && load.Visitors.HaveLiked && faults.Log.IsInTime && hadFaults;
        if (!good)
            report.KeepLogs(fleet);
        return (good, report.ToString());
    }

    /// <summary>Adds so many users that a like by a random user is rarely a duplicate.</summary>
    internal static Task AddUsersAsync(Scenario scenario) => BulkRows.AddUsersAsync(scenario.AdminDatabase, Users);
}
