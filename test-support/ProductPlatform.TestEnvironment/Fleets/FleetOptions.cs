using System.Security.Cryptography;

namespace ProductPlatform.TestEnvironment.Fleets;

/// <summary>The options of a <see cref="Fleet"/>.</summary>
/// <param name="Replicas">The number of processes of each service.</param>
internal sealed record FleetOptions(int Replicas)
{
    /// <summary>The suffix of the database accounts. Fleets on the same server need different ones.</summary>
    public string AccountSuffix { get; init; } = "";

    /// <summary>The password of the database accounts, which is also the secret of the internal API.</summary>
    public string Password { get; init; } = RandomNumberGenerator.GetHexString(20);

    /// <summary>The address of Admin.Api for Main.Api; null for the fleet's own replicas.</summary>
    public Uri? AdminAddress { get; init; }

    /// <summary>The address of the broker; null for that of the scenario.</summary>
    public string? Broker { get; init; }

    /// <summary>Returns the connection string of a service, given the service's name and the scenario's connection string.</summary>
    public Func<string, string, string> Route { get; init; } = (_, database) => database;

    /// <summary>Returns the path of a service's program.</summary>
    public Func<string, string> Program { get; init; } = Repository.Program;

    /// <summary>Whether Admin.Worker repairs differences. By default it only reports them, because a repair would hide a lost event.</summary>
    public bool Repairs { get; init; }

    /// <summary>The pause between two comparisons of the services; null for that of a deployment.</summary>
    public TimeSpan? ComparisonInterval { get; init; }

    /// <summary>Additional environment variables.</summary>
    public IReadOnlyDictionary<string, string> Environment { get; init; } = new Dictionary<string, string>();

    /// <summary>Returns options for processes that start quickly.</summary>
    internal static FleetOptions ForChaos(int replicas) =>
        new(replicas)
        {
            Environment = new Dictionary<string, string>
            {
                ["DOTNET_gcServer"] = "0",
                ["DOTNET_TieredPGO"] = "0",
                // Avoids the startup cost of W^X, which .NET documents.
                ["DOTNET_EnableWriteXorExecute"] = "0",
                ["OTEL_TRACES_SAMPLER"] = "always_off",
                ["Visits__Interval"] = "00:00:01",
                ["Webhooks__AllowedHosts"] = WebhookReceiver.Host,
            },
        };
}
