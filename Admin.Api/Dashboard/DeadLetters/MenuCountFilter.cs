using Admin.Application.DeadLetters;
using Microsoft.AspNetCore.Mvc.Filters;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Api.Dashboard.DeadLetters;

/// <summary>Tells the menu whether there are dead letters. Only the first page after a start waits for the count.</summary>
internal sealed class MenuCountFilter(QueueDepth depth, LastSeen seen, TimeProvider time) : IAsyncPageFilter
{
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(2);

    private readonly Lock _lock = new();
    private Task? _first;
    private long _counted;

    public Task OnPageHandlerSelectionAsync(PageHandlerSelectedContext context) =>
        HttpMethods.IsGet(context.HttpContext.Request.Method) && context.HttpContext.User.Can(Permissions.ViewDeadLetters)
            ? RefreshAsync()
            : Task.CompletedTask;

    public Task OnPageHandlerExecutionAsync(PageHandlerExecutingContext context, PageHandlerExecutionDelegate next) => next();

    private Task RefreshAsync()
    {
        lock (_lock)
        {
            if (_first is not null && time.GetElapsedTime(_counted) < MaxAge)
                return _first;

            _counted = time.GetTimestamp();
            var count = Task.Run(CountAsync);
            return _first ??= count;
        }
    }

    private async Task CountAsync()
    {
        using var timeout = new CancellationTokenSource(Timeout);
        var count = depth.CountWaitingAsync([.. DeadLetterSelection.Queues.Select(Topology.DeadQueue)], timeout.Token);

        // No failure of the broker may affect the page. Without a count, the menu keeps its entry, and the overview reports the cause.
        await ((Task)count.WaitAsync(timeout.Token)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        seen.HasNoDeadLetters = count.IsCompletedSuccessfully && await count == 0;
    }
}
