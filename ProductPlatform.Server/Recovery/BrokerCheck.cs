using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Recovery;

/// <summary>Finds a broker whose process runs, but that takes no connection. RabbitMQ 4 can stay so after a write to a full disk.</summary>
internal static class BrokerCheck
{
    /// <summary>The check of the services' health that has the state of their connections.</summary>
    private const string Check = "messaging";

    /// <param name="failures">The current failures of the services.</param>
    public static async Task<bool> RefusesAllAsync(
        SettingsFile settings,
        List<HealthFailure> failures,
        CancellationToken cancellationToken
    ) =>
        Service.All.All(service => failures.Exists(failure => failure.Service == service && failure.Check == Check))
        && LocalBroker.IsOwn(settings)
        && await Systemd.IsActiveAsync(LocalBroker.Unit, cancellationToken)
        && !await LocalBroker.LacksDefinitionsAsync(cancellationToken);

    public static async Task<bool> RefusesAllAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        if (Site.Find() is not { } site)
            return false;

        using var health = new Health(site, settings);
        return await RefusesAllAsync(settings, await health.FindFailuresAsync(Service.All, cancellationToken), cancellationToken);
    }
}
