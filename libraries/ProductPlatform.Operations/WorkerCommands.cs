using System.Text.Json;

namespace ProductPlatform.Operations;

/// <summary>Runs the operator commands of the workers of a platform.</summary>
public static class WorkerCommands
{
    /// <summary>The number of rows in each table of a new installation.</summary>
    private static readonly Dictionary<string, int> InitialRows = new()
    {
        ["product"] = 0,
        ["product_history"] = 0,
        ["pictures"] = 0,
        ["shop"] = 0,
        ["api_tokens"] = 0,
        ["users"] = 1,
    };

    public static Task<string> RunAsync(this IPlatform platform, Service worker, string[] arguments, CancellationToken cancellationToken) =>
        platform.GetProgram(worker).WithArguments(arguments).RunAsync(cancellationToken);

    /// <summary>Migrates both databases. After a rollback, they can have the schema of a later version.</summary>
    public static async Task MigrateAsync(this IPlatform platform, CancellationToken cancellationToken)
    {
        await platform.RunAsync(Service.MainWorker, ["migrate", "--allow-newer"], cancellationToken);
        await platform.RunAsync(Service.AdminWorker, ["migrate", "--allow-newer"], cancellationToken);
    }

    /// <summary>Whether the databases have more than those of a new installation with its first administrator.</summary>
    public static async Task<bool> HasDataAsync(this IPlatform platform, CancellationToken cancellationToken)
    {
        foreach (var worker in (Service[])[Service.AdminWorker, Service.MainWorker])
        {
            var rows = await platform.CountRowsAsync(worker, cancellationToken);
            if (InitialRows.Any(table => rows.GetValueOrDefault(table.Key) > table.Value))
                return true;
        }

        return false;
    }

    internal static async Task<Dictionary<string, long>> CountRowsAsync(
        this IPlatform platform,
        Service worker,
        CancellationToken cancellationToken
    ) => JsonSerializer.Deserialize<Dictionary<string, long>>(await platform.RunAsync(worker, ["database", "rows"], cancellationToken))!;
}
