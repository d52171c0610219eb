using MySqlConnector;

namespace ProductPlatform.TestEnvironment.Fleets;

/// <summary>Runs replicas of the four services as processes.</summary>
internal sealed class Fleet : IAsyncDisposable
{
    private readonly string _password;

    private Fleet(Scenario scenario, FleetOptions options)
    {
        _password = options.Password;
        Dictionary<string, string> shared = new(options.Environment)
        {
            ["ConnectionStrings__messaging"] = options.Broker ?? scenario.Broker,
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["SECRET_NAME"] = "",
            ["Internal__Secret"] = _password,
            ["Api__AnonymousWrites"] = "true",
            ["RateLimits__WritesPerMinute"] = "0",
            ["LikeLimits__ApiPerSecond"] = "0",
            // All visitors have the same address.
            ["LikeLimits__PagePerMinute"] = "1000000",
            ["LikeLimits__NewVisitorsPerHour"] = "0",
            ["Visits__SamePerHour"] = "0",
            ["Visits__AllPerHour"] = "0",
            ["Logging__LogLevel__Default"] = "Warning",
            ["Consistency__Repair"] = options.Repairs ? "true" : "false",
        };
        if (options.ComparisonInterval is { } interval)
            shared["Consistency__Interval"] = interval.ToString();

        AdminApi = Create("Admin.Api", "admindb", scenario.AdminDatabase, options, shared);
        Uri[] adminAddresses = options.AdminAddress is { } address ? [address] : [.. AdminApi.Select(api => api.Address)];
        foreach (var (admin, i) in adminAddresses.Select((admin, i) => (admin, i)))
            shared[$"services__admin-api__http__{i}"] = admin.ToString().TrimEnd('/');
        MainApi = Create("Main.Api", "maindb", scenario.MainDatabase, options, shared);
        MainWorker = Create("Main.Worker", "maindb", scenario.MainDatabase, options, shared);
        foreach (var (i, worker) in MainWorker.Index())
            shared[$"services__main-worker__http__{i}"] = worker.Address.ToString().TrimEnd('/');
        AdminWorker = Create("Admin.Worker", "admindb", scenario.AdminDatabase, options, shared);
    }

    internal static IReadOnlyList<string> ServiceNames { get; } = ["Admin.Api", "Main.Api", "Admin.Worker", "Main.Worker"];

    internal Replica[] AdminApi { get; }

    internal Replica[] MainApi { get; }

    internal Replica[] AdminWorker { get; }

    internal Replica[] MainWorker { get; }

    internal Replica[][] Services => [AdminApi, MainApi, AdminWorker, MainWorker];

    internal Replica[] All => [.. Services.SelectMany(replicas => replicas)];

    internal static async Task<Fleet> StartAsync(Scenario scenario, FleetOptions options, CancellationToken cancellationToken)
    {
        var fleet = new Fleet(scenario, options);
        try
        {
            await fleet.AddAccountsAsync(scenario);
            await Task.WhenAll(fleet.All.Select(process => process.StartAsync()));
            await Task.WhenAll(fleet.All.Select(process => process.WaitUntilReadyAsync(cancellationToken)));
            return fleet;
        }
        catch
        {
            await fleet.DisposeAsync();
            throw;
        }
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var process in All)
            await process.DisposeAsync();
    }

    /// <summary>
    /// Creates a database account for each process. So the server shows what each process does, and none can write while the database is
    /// read-only.
    /// </summary>
    private async Task AddAccountsAsync(Scenario scenario)
    {
        foreach (
            var (replicas, database) in ((Replica[], string)[])
                [
                    (AdminApi, scenario.AdminDatabase),
                    (AdminWorker, scenario.AdminDatabase),
                    (MainApi, scenario.MainDatabase),
                    (MainWorker, scenario.MainDatabase),
                ]
        )
        {
            var accounts = new DatabaseAccounts(database);
            foreach (var process in replicas)
                await accounts.CreateAsync(process.Account, _password);
        }
    }

    private Replica[] Create(string name, string connectionName, string database, FleetOptions options, Dictionary<string, string> shared)
    {
        return
        [
            .. Enumerable
                .Range(0, options.Replicas)
                .Select(number => new Replica(name, number, options, account => new Dictionary<string, string>(shared)
                {
                    [$"ConnectionStrings__{connectionName}"] = new MySqlConnectionStringBuilder(options.Route(name, database))
                    {
                        UserID = account,
                        Password = _password,
                    }.ConnectionString,
                })),
        ];
    }
}
