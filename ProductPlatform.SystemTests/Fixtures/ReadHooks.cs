using System.Data.Common;
using Microsoft.EntityFrameworkCore.Diagnostics;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Runs actions after certain queries. Each action waits for the first query that contains its text.</summary>
internal sealed class ReadHooks(params (string Text, Func<Task> Then)[] hooks) : DbCommandInterceptor
{
    private readonly Queue<(string Text, Func<Task> Then)> _hooks = new(hooks);

    internal int Remaining => _hooks.Count;

    public override async ValueTask<DbDataReader> ReaderExecutedAsync(
        DbCommand command,
        CommandExecutedEventData eventData,
        DbDataReader result,
        CancellationToken cancellationToken = default
    )
    {
        if (_hooks.TryPeek(out var hook) && command.CommandText.Contains(hook.Text, StringComparison.Ordinal))
        {
            _hooks.Dequeue();
            await hook.Then();
        }

        return result;
    }
}
