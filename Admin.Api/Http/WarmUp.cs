namespace Admin.Api.Http;

/// <summary>
/// Runs the code of the first requests before the process is ready, so that no client waits for its compilation. The first probe starts it.
/// A single server has no such probe, and saves the memory.
/// </summary>
internal sealed partial class WarmUp
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);

    /// <summary>Main needs the first one for each like through its API.</summary>
    private static readonly string[] Addresses =
    [
        "/api/user",
        "/api/products?limit=1",
        $"/api/products/{int.MaxValue}",
        "/api/v2/products?limit=1",
        "/admin/login",
    ];

    private readonly Lazy<Task> _run;

    public WarmUp(InnerRequests requests, IServiceScopeFactory scopes, IHostApplicationLifetime lifetime, ILogger<WarmUp> logger) =>
        _run = new(() =>
        {
            // The requests must not inherit the context of the probe, which ends earlier.
            using (ExecutionContext.SuppressFlow())
                return Task.Run(() => RunAsync(requests, scopes, logger, lifetime.ApplicationStopping), CancellationToken.None);
        });

    internal Task WaitAsync(CancellationToken cancellationToken) => _run.Value.WaitAsync(cancellationToken);

    private static async Task RunAsync(InnerRequests requests, IServiceScopeFactory scopes, ILogger logger, CancellationToken stopping)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopping);
        limit.CancelAfter(Limit);
        try
        {
            foreach (var address in Addresses)
                await requests.GetAsync(address, limit.Token);
            await using var scope = scopes.CreateAsyncScope();
            await scope.ServiceProvider.GetRequiredService<ProductStore>().RehearseAsync(limit.Token);
        }
        catch (Exception exception)
        {
            // Catch everything: a cold process is slow, but works.
            if (!stopping.IsCancellationRequested)
                Log.NotFinished(logger, exception.GetBaseException().Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Warning, "The warm-up has not finished ({Failure}). The first requests take longer.")]
        internal static partial void NotFinished(ILogger logger, string failure);
    }
}

internal static class WarmUpExtensions
{
    internal static void AddWarmUp(this WebApplicationBuilder builder)
    {
        builder.Services.AddSingleton<WarmUp>();
        if (!builder.Environment.IsDevelopment())
            builder.Services.AddSingleton<ReadyCondition>(services => services.GetRequiredService<WarmUp>().WaitAsync);
    }
}
