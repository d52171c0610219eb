using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Records the queries of a service during an action, including those of its background work.</summary>
internal sealed class QueryLog : DbCommandInterceptor
{
    private volatile ConcurrentQueue<(string Text, string[] Columns)>? _recorded;

    internal async Task<List<string>> RecordAsync(Func<Task> action) => (await RunAsync(action)).ConvertAll(query => query.Text);

    /// <summary>Returns the names of the columns that the server has sent, however the queries name them.</summary>
    internal async Task<List<string>> RecordColumnsAsync(Func<Task> action) =>
        [.. (await RunAsync(action)).SelectMany(query => query.Columns)];

    public override ValueTask<DbDataReader> ReaderExecutedAsync(
        DbCommand command,
        CommandExecutedEventData eventData,
        DbDataReader result,
        CancellationToken cancellationToken = default
    )
    {
        _recorded?.Enqueue((command.CommandText, [.. Enumerable.Range(0, result.FieldCount).Select(result.GetName)]));
        return ValueTask.FromResult(result);
    }

    private async Task<List<(string Text, string[] Columns)>> RunAsync(Func<Task> action)
    {
        var recorded = _recorded = new();
        await action();
        _recorded = null;
        return [.. recorded];
    }
}
