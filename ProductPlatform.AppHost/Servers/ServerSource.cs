using Microsoft.Extensions.Hosting;
using ProductPlatform.AppHost.Storage;

namespace ProductPlatform.AppHost.Servers;

/// <summary>Selects the kind of the MySQL and RabbitMQ servers (configuration key <c>Servers</c>).</summary>
internal static class ServerSource
{
    /// <summary>Returns the kind that the settings select; null if the data or the machine decides.</summary>
    /// <exception cref="DistributedApplicationException">The configuration is invalid. The message says what to do.</exception>
    public static ServerKind? FindConfigured(IConfiguration configuration, string[] connections)
    {
        var missing = connections.Where(name => string.IsNullOrEmpty(configuration.GetConnectionString(name))).ToList();
        return configuration["Servers"]?.ToLowerInvariant() switch
        {
            "native" => ServerKind.Native,
            "containers" => ServerKind.Containers,
            "external" or "auto" or "" or null when missing.Count == 0 => ServerKind.External,
            "auto" or "" or null when missing.Count == connections.Length => null,
            "external" or "auto" or "" or null => throw new DistributedApplicationException(
                $"External servers require all connection strings. Set {string.Join(", ", missing.Select(name => $"ConnectionStrings:{name}"))}."
            ),
            var other => throw new DistributedApplicationException(
                $"Servers = '{other}' is not valid. Use auto, containers, native or external."
            ),
        };
    }

    /// <summary>
    /// Chooses between containers and native servers: the configured kind, otherwise the one that has the data. Without data, it prefers
    /// containers.
    /// </summary>
    /// <param name="hasPrograms">Whether the native servers are installed.</param>
    /// <returns>The engine for containers; null for native servers.</returns>
    /// <exception cref="DistributedApplicationException">These servers aren't available. The message says what to do.</exception>
    public static async Task<ContainerEngine?> ChooseEngineAsync(
        IConfiguration configuration,
        ServerKind? configured,
        Installation installation,
        bool hasPrograms
    )
    {
        var wanted = configured ?? installation.Servers;
        if (wanted == ServerKind.Native)
            return null;
        if (wanted == ServerKind.External && installation.Environment == Environments.Production)
        {
            throw new DistributedApplicationException(
                $"The data of {installation.Folder} is on external servers. Set ConnectionStrings:maindb, :admindb and :messaging. "
                    + "Or set Servers to native or containers to start without this data."
            );
        }

        var engine = await ContainerEngine.FindAsync(configuration);
        if (engine.Problem is not { } problem)
            return engine;
        if (configured is not null)
            throw new DistributedApplicationException($"Servers = containers: {problem} Or set Servers to native or external.");

        if (installation.MayHaveVolumes)
        {
            throw new DistributedApplicationException(
                $"The platform's data {(installation.Servers is null ? "may be" : "is")} in containers, and {problem} "
                    + "Or set Servers to native to start without data."
            );
        }

        return hasPrograms
            ? null
            : throw new DistributedApplicationException(
                $"MySQL or RabbitMQ is not installed, and {problem} Or, on Debian or Ubuntu, run eng/install-servers."
            );
    }

    /// <summary>Returns the value of the setting that selects this kind.</summary>
    public static string ToSetting(this ServerKind kind) => kind.ToString().ToLowerInvariant();
}
