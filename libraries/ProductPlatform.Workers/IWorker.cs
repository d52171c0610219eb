using System.Data.Common;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Hosting;

namespace ProductPlatform.Workers;

/// <summary>Defines a worker process: a consumer with health endpoints and metrics, and commands for operators.</summary>
public interface IWorker
{
    /// <summary>The service name in telemetry.</summary>
    static abstract string Name { get; }

    /// <summary>The description that <c>--help</c> prints.</summary>
    static abstract string Description { get; }

    /// <summary>The name with which the queues of the worker begin, such as <c>main</c>.</summary>
    static abstract string Queue { get; }

    /// <summary>The tables whose rows a backup doesn't need.</summary>
    static virtual IReadOnlyCollection<string> TemporaryTables => [];

    /// <summary>Adds the services that the worker and its commands share.</summary>
    static abstract void AddData(IHostApplicationBuilder builder);

    /// <summary>Adds the consumers and the other background services.</summary>
    static abstract void AddWork(IHostApplicationBuilder builder);

    /// <summary>Replays or discards dead letters for a command. A worker whose database has an audit log adds an entry.</summary>
    /// <param name="id">The selected dead letter; null for all that contain <paramref name="text"/>, if it is given.</param>
    /// <param name="settle">Replays or discards them, and returns their number.</param>
    static virtual Task<int> SettleAsync(IServiceProvider services, bool isReplay, string? id, string? text, Func<Task<int>> settle) =>
        settle();

    /// <summary>Changes the tables of a backup before any service uses them. They aren't migrated yet.</summary>
    static virtual Task AdaptRestoredAsync(DbConnection connection, CancellationToken cancellationToken) => Task.CompletedTask;

    static virtual void Map(WebApplication app) { }
}
