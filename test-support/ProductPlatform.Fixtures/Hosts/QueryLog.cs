using System.Collections.Concurrent;
using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace ProductPlatform.Fixtures.Hosts;

/// <summary>Records the queries of a service during an action, including those of its background work.</summary>
internal sealed class QueryLog : DbCommandInterceptor
{
    private volatile ConcurrentQueue<string>? _recorded;

    internal async Task<List<string>> RecordAsync(Func<Task> action)
    {
        var recorded = _recorded = new ConcurrentQueue<string>();
        await action();
        _recorded = null;
        return [.. recorded];
    }

    public override ValueTask<DbDataReader> ReaderExecutedAsync(
        DbCommand command,
        CommandExecutedEventData eventData,
        DbDataReader result,
        CancellationToken cancellationToken = default
    )
    {
        _recorded?.Enqueue(command.CommandText);
        return ValueTask.FromResult(result);
    }
}
