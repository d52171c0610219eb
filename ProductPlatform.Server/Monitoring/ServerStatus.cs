using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Monitoring;

/// <summary>The line of <c>status</c> about the database server, the broker and the web server.</summary>
internal static class ServerStatus
{
    private const string Subject = "Servers";

    /// <param name="failures">The failures of the services. Only if there are any is the broker asked, which takes seconds.</param>
    public static async Task<Finding> DescribeAsync(
        InstalledPlatform platform,
        List<HealthFailure> failures,
        CancellationToken cancellationToken
    )
    {
        var units = await ServerUnits.ListAsync(platform.Site, platform.Settings, cancellationToken);
        var stopped = await units
            .ToAsyncEnumerable()
            .Where(async (unit, token) => !await Systemd.IsActiveAsync(unit, token))
            .ToListAsync(cancellationToken);
        var database = await DatabaseCheck.ExamineAsync(platform.Settings, readsAllRows: false, cancellationToken);
        // During a restore, the tables are missing for a while.
        var isRestoring = database.State == DatabaseState.Empty && File.Exists(Paths.RestoreMarker);
        if (database.State != DatabaseState.Working && !isRestoring)
        {
            var list = stopped is [] ? "" : $"Not running: {Join(stopped)}. ";
            return Finding.Problem(Subject, list + database.Cause, Alert.Outage, database.FindRemedy(platform.Settings));
        }

        if (stopped.Count > 0)
        {
            var cause = stopped.Contains(LocalBroker.Unit) && BrokerLog.FindCause() is { } found ? $" {found}" : "";
            return Finding.Problem(Subject, $"Not running: {Join(stopped)}.{cause}", Alert.Outage, Remedy.Repair);
        }

        if (failures.Count > 0 && LocalBroker.IsManaged(platform.Settings))
        {
            if (await LocalBroker.LacksDefinitionsAsync(cancellationToken))
                return Finding.Problem(Subject, "RabbitMQ has lost its data, with the account of the shop.", Alert.Outage, Remedy.Repair);
            if (await LocalBroker.HasDownQueuesAsync(cancellationToken))
                return Finding.Problem(Subject, "RabbitMQ runs, but its queues don't.", Alert.Outage, Remedy.Repair);
            if (await BrokerCheck.RefusesAllAsync(platform.Settings, failures, cancellationToken))
                return Finding.Problem(Subject, "RabbitMQ runs, but no service can connect to it.", Alert.Degraded, Remedy.Repair);
        }

        return Finding.Ok(Subject, units.Count > 0 ? $"running: {Join(units)}" : "on other machines");
    }

    private static string Join(IEnumerable<string> units) => string.Join(", ", units.Select(Path.GetFileNameWithoutExtension));
}
