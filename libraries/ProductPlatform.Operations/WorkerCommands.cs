using System.Text.Json;
using ProductPlatform.Operations.Backups;

namespace ProductPlatform.Operations;

/// <summary>The result of <c>reconcile</c>.</summary>
/// <param name="OnTheWay">Greater than 0 while likes are in transit.</param>
public sealed record LikeReport(int Products, long Likes, int OnTheWay);

/// <summary>Runs the operator commands of the workers of a platform.</summary>
public static class WorkerCommands
{
    private const int MaxReconciliations = 10;

    public static Task<string> RunAsync(this IPlatform platform, Service worker, string[] arguments, CancellationToken cancellationToken) =>
        platform.GetProgram(worker).WithArguments(arguments).RunAsync(cancellationToken);

    /// <summary>Migrates both databases. After a rollback, they can have the schema of a later version.</summary>
    public static async Task MigrateAsync(this IPlatform platform, CancellationToken cancellationToken)
    {
        await platform.RunAsync(Service.MainWorker, ["migrate", "--allow-newer"], cancellationToken);
        await platform.RunAsync(Service.AdminWorker, ["migrate", "--allow-newer"], cancellationToken);
    }

    /// <summary>Whether the databases have more than those of a new installation with its first administrator.</summary>
    public static Task<bool> HasDataAsync(this IPlatform platform, CancellationToken cancellationToken) =>
        platform.HasDataAsync(SavedDatabase.List(platform), cancellationToken);

    internal static async Task<bool> HasDataAsync(
        this IPlatform platform,
        IEnumerable<SavedDatabase> databases,
        CancellationToken cancellationToken
    ) =>
        await databases
            // Admin has most kinds of data, so its answer usually decides.
            .OrderByDescending(database => database == SavedDatabase.Admin)
            .ToAsyncEnumerable()
            .AnyAsync(async (database, token) => await database.AskAsync(platform, "has-data", token), cancellationToken);

    /// <summary>Repairs the counts until no like is in transit, because only then is each lost message known.</summary>
    public static async Task<LikeReport> ReconcileAsync(this IPlatform platform, CancellationToken cancellationToken)
    {
        for (var attempt = 0; attempt < MaxReconciliations; attempt++)
        {
            var json = await platform.RunAsync(Service.AdminWorker, ["reconcile", "--repair", "--json", "--wait", "60"], cancellationToken);
            if (JsonSerializer.Deserialize<LikeReport>(json, JsonSerializerOptions.Web) is { OnTheWay: 0 } report)
                return report;
        }

        throw new OperationException(
            "All other work is done, but likes are still in transit. "
                + $"Later, while the platform runs, run: {platform.AdminCommand} reconcile --repair"
        );
    }
}
