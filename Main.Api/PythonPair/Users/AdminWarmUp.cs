namespace Main.Api.PythonPair.Users;

/// <summary>Requests a user at startup until Admin responds, so that the first like does not wait for connections.</summary>
internal sealed class AdminWarmUp(IServiceScopeFactory scopes, TimeProvider time) : BackgroundService
{
    // Long enough that failures do not open the circuit breaker.
    private static readonly TimeSpan RetryDelay = TimeSpan.FromSeconds(5);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        while (!await IsAdminReachableAsync(stoppingToken))
            await Task.Delay(RetryDelay, time, stoppingToken);
    }

    private async Task<bool> IsAdminReachableAsync(CancellationToken cancellationToken)
    {
        await using var scope = scopes.CreateAsyncScope();
        return await scope.ServiceProvider.GetRequiredService<AdminUsers>().IsReachableAsync(cancellationToken);
    }
}
