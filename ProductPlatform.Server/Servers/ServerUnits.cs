namespace ProductPlatform.Server.Servers;

/// <summary>The units of the packages on which an installation depends.</summary>
internal static class ServerUnits
{
    /// <summary>Caddy's unit never restarts, and MariaDB's doesn't after an error such as a full disk.</summary>
    private const string Restart = """
        # ProductPlatform: return after every failure.
        [Unit]
        StartLimitIntervalSec=0

        [Service]
        Restart=on-failure
        RestartSec=5

        """;

    /// <summary>The broker writes files while it starts, and accepts no message with less than 50 MiB of free space.</summary>
    private const string RequireRoom = $"""
        ExecStartPre=/bin/sh -c 'test ! -d {LocalBroker.Data} || test $$(df --block-size=1M --output=avail {LocalBroker.Data} | tail -n 1) -gt 50'

        """;

    public static async Task<List<string>> ListAsync(Site site, SettingsFile settings, CancellationToken cancellationToken)
    {
        List<string> units = [];
        if (LocalDatabase.IsUsed(settings) && await LocalDatabase.FindUnitAsync(cancellationToken) is { } database)
            units.Add(database);
        if (LocalBroker.IsUsed(settings) && await Systemd.ExistsAsync(LocalBroker.Unit, cancellationToken))
            units.Add(LocalBroker.Unit);
        if (site.WebServer == WebServer.Caddy)
            units.Add(Caddy.Unit);
        return units;
    }

    /// <summary>Returns the ports of the services and their servers that aren't restricted to this machine.</summary>
    public static List<int> FindPublicPorts(Site site, SettingsFile settings)
    {
        int[] database = LocalDatabase.IsUsed(settings) ? [LocalDatabase.Port] : [];
        return Listeners.FindPublic([.. site.Ports.Values, .. database, .. LocalBroker.IsUsed(settings) ? LocalBroker.Ports : []]);
    }

    public static async Task KeepRunningAsync(Site site, SettingsFile settings, CancellationToken cancellationToken)
    {
        foreach (var unit in await ListAsync(site, settings, cancellationToken))
            Systemd.WriteDropIn(unit, unit == LocalBroker.Unit && LocalBroker.IsOwn(settings) ? Restart + RequireRoom : Restart);
    }
}
