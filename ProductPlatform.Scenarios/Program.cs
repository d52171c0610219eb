using System.CommandLine;
using ProductPlatform.Scenarios;
using ProductPlatform.Scenarios.Chaos;
using ProductPlatform.Scenarios.Cluster;
using ProductPlatform.Scenarios.Kubernetes;
using ProductPlatform.Scenarios.Losses;
using ProductPlatform.Scenarios.Upgrade;

const string LogLevelVariable = "Logging__LogLevel__Default";
var minutes = new Option<double>("--minutes")
{
    Description = "How long the load and the faults last.",
    DefaultValueFactory = _ => 10,
    Recursive = true,
};
var seed = new Option<int>("--seed")
{
    Description = "Repeats the faults of an earlier run.",
    DefaultValueFactory = _ => Random.Shared.Next(1, 1_000_000),
    Recursive = true,
};
var clients = new Option<int>("--clients")
{
    Description = "The number of concurrent clients.",
    DefaultValueFactory = _ => 8,
    Recursive = true,
};
var brief = new Option<bool>("--short")
{
    Description = "Runs the short form that a release needs, and ignores the other options.",
    Recursive = true,
};
var cluster = new Option<bool>("--cluster")
{
    Description = "Kills, freezes and restarts the nodes of a MySQL group and a RabbitMQ cluster instead.",
};

var root = new RootCommand("Runs 'faults', and then each fault of 'losses' once.") { minutes, seed, clients, brief, cluster };
root.SetAction(
    (parse, cancellationToken) =>
        parse.GetValue(cluster)
            ? RunAsync("Cluster faults", parse, ChaosOptions.ShortCluster, options => ClusterRun.RunAsync(options, cancellationToken))
            : RunBothPhasesAsync(parse, cancellationToken)
);

var faults = new Command(
    "faults",
    "Kills processes, closes connections, and duplicates, reorders and corrupts messages under load. Repairs are off."
);
faults.SetAction(RunFaultsAsync);
root.Add(faults);

var noRepair = new Option<bool>("--no-repair") { Description = "Turns repairs off, to show that the run then fails." };
var losses = new Command("losses", "Removes bindings, purges queues and replaces the broker under load. The platform must repair the data.")
{
    noRepair,
};
losses.SetAction(
    (parse, cancellationToken) =>
        RunAsync("Lost messages", parse, ChaosOptions.ShortLosses, options =>
            LossRun.RunAsync(options, repairs: !parse.GetValue(noRepair), cancellationToken)
        )
);
root.Add(losses);

var outage = new Command(
    "outage",
    "Makes the broker unavailable under load. No request may fail or wait, and all events must be delivered afterwards."
);
outage.SetAction(
    (parse, cancellationToken) =>
        RunAsync("Unavailable broker", parse, ChaosOptions.ShortOutage, options => OutageRun.RunAsync(options, cancellationToken))
);
root.Add(outage);
root.Add(
    UpgradeCommand.Create((parse, run) => RunAsync("Upgrade and downgrade", parse, ChaosOptions.ShortOutage, options => run(options)))
);
var kubernetes = new Command("kubernetes", "Tests the overlay 'standalone' under load. './test kubernetes' provides its cluster.");
kubernetes.SetAction(
    (parse, cancellationToken) => KubernetesRun.RunAsync(ChaosOptions.ShortOutage with { Seed = parse.GetValue(seed) }, cancellationToken)
);
root.Add(kubernetes);
return await root.Parse(args).InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = TimeSpan.FromMinutes(5) });

Task<int> RunFaultsAsync(ParseResult parse, CancellationToken cancellationToken) =>
    RunAsync("Chaos", parse, ChaosOptions.Short, options => ChaosRun.RunAsync(options, cancellationToken));

async Task<int> RunBothPhasesAsync(ParseResult parse, CancellationToken cancellationToken)
{
    var exitCode = await RunFaultsAsync(parse, cancellationToken);
    if (exitCode != 0 || cancellationToken.IsCancellationRequested)
        return exitCode;

    return await RunAsync(
        "Lost messages",
        parse,
        ChaosOptions.ShortLosses,
        options => LossRun.RunAsync(options, repairs: true, cancellationToken),
        duration: TimeSpan.Zero
    );
}

async Task<int> RunAsync(
    string what,
    ParseResult parse,
    ChaosOptions shortForm,
    Func<ChaosOptions, Task<(bool Succeeded, string Table)>> run,
    TimeSpan? duration = null
)
{
    // The errors that services log during faults would hide the other output. A log level in the environment shows them.
    if (Environment.GetEnvironmentVariable(LogLevelVariable) is null)
        Environment.SetEnvironmentVariable(LogLevelVariable, "None");
    var chosen = parse.GetValue(brief)
        ? shortForm
        : new ChaosOptions(duration ?? TimeSpan.FromMinutes(parse.GetValue(minutes)), parse.GetValue(seed), parse.GetValue(clients));
    var options = chosen with { OnProgress = step => Console.WriteLine($"{DateTime.Now:HH:mm:ss} {step}") };
    var length = options.Duration > TimeSpan.Zero ? $" for {options.Duration.TotalMinutes:0.#} minutes" : "";
    Console.WriteLine($"{what}{length} with seed {options.Seed}. Press Ctrl+C to stop early and check the data.");
    var (good, table) = await run(options);
    Console.WriteLine(table);
    Console.WriteLine(good ? "Passed: no data is lost, duplicated or different." : "Failed: see the table.");
    return good ? 0 : 1;
}
