namespace ProductPlatform.Database.Changes;

/// <summary>An operation that runs once for all concurrent callers. It continues for the others if one of them stops waiting.</summary>
internal sealed class SharedTask<T>(Func<Task<T>> run)
{
    private readonly Lock _lock = new();
    private Task<T>? _task;

    /// <summary>Returns the running operation, or starts it.</summary>
    internal Task<T> JoinAsync()
    {
        lock (_lock)
        {
            if (_task is not { IsCompleted: false })
            {
                // Runs outside the request's execution context, so it doesn't inherit its trace.
                using (ExecutionContext.SuppressFlow())
                    _task = Task.Run(run);
            }

            return _task;
        }
    }
}
