using System.Collections.Concurrent;

namespace ProductPlatform.AppHost.Lifecycle;

/// <param name="StartedAt">Tells one run of the program from the next; null if it has never run.</param>
internal sealed record EndedProgram(IResource Resource, int? ExitCode, DateTime? StartedAt)
{
    /// <summary>Leaves out the exit code 0, which RabbitMQ's script returns after a crash too.</summary>
    public string Summary => $"{Resource.Name} has ended{(ExitCode > 0 ? $" with exit code {ExitCode}" : "")}.";
}

/// <summary>Finds the servers and services that have ended although no one has stopped them in the Aspire dashboard, and explains why.</summary>
internal sealed class EndedPrograms(
    DistributedApplicationModel model,
    ResourceNotificationService notifications,
    ResourceLoggerService logs
)
{
    private const string NoError = "Its log names no error. Another program has probably stopped it, or the system has run out of memory.";

    private readonly ConcurrentDictionary<IResource, bool> _isStopped = new();

    /// <summary>Records requested stops until the token is cancelled.</summary>
    public async Task WatchAsync(CancellationToken cancellationToken)
    {
        await foreach (var change in notifications.WatchAsync(cancellationToken))
        {
            var state = change.Snapshot.State?.Text;
            if (state == KnownResourceStates.Stopping || state == KnownResourceStates.Starting)
                _isStopped[change.Resource] = state == KnownResourceStates.Stopping;
        }
    }

    public IEnumerable<EndedProgram> Find() =>
        from resource in model.Resources
        where resource is ExecutableResource or ContainerResource or ProjectResource && !_isStopped.GetValueOrDefault(resource)
        let snapshot = notifications.TryGetCurrentState(resource.Name, out var current) ? current.Snapshot : null
        where snapshot is not null && HasEnded(resource, snapshot)
        select new EndedProgram(resource, snapshot.ExitCode, snapshot.StartTimeStamp);

    /// <summary>Returns what has ended, the reason and the next step.</summary>
    public async Task<string> DescribeAsync(EndedProgram ended, CancellationToken cancellationToken) =>
        await ErrorLine.ReadAsync(logs, ended.Resource, cancellationToken) is { } error
            ? $"{ended.Summary}\n  {error}\nRemove this cause first; see docs/server/troubleshooting.md#a-server-or-service-ends."
            : $"{ended.Summary}\n  {NoError}";

    private static bool HasEnded(IResource resource, CustomResourceSnapshot snapshot)
    {
        if (!KnownResourceStates.TerminalStates.Contains(snapshot.State?.Text))
            return false;
        if (resource is not ProjectResource)
            return !snapshot.IsHidden || snapshot.ExitCode is not (null or 0);

        // A migration has no health check, and ends with the exit code 0. A service doesn't start if a server has failed.
        return resource.HasAnnotationOfType<HealthCheckAnnotation>()
            ? snapshot.State?.Text != KnownResourceStates.FailedToStart
            : snapshot.ExitCode is not (null or 0);
    }
}
