using Microsoft.Extensions.Http.Resilience;
using ProductPlatform.ServiceDefaults.InternalApi;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Main.Api.PythonPair.Users;

internal static partial class AdminUsersExtensions
{
    private const int MaxResponseBytes = 64 * 1024;

    internal static Uri FindAdmin(IServiceProvider services) => services.GetRequiredService<IOptions<AdminUsersOptions>>().Value.Address;

    internal static void AddAdminUsers(this WebApplicationBuilder builder)
    {
        builder.AddSettings<AdminUsersOptions>(AdminUsersOptions.SectionName);
        builder.Services.AddKeyedSingleton<LastingFailure>(nameof(AdminUsers));
        var client = builder.Services.AddHttpClient<AdminUsers>(
            (services, http) =>
            {
                http.BaseAddress = FindAdmin(services);
                http.MaxResponseContentBufferSize = MaxResponseBytes;
                // The resilience pipeline below sets the timeouts.
                http.Timeout = Timeout.InfiniteTimeSpan;
            }
        );
#pragma warning disable EXTEXP0001 // This experimental API is the only way to replace the pipeline that the service defaults add to every client.
        client.RemoveAllResilienceHandlers();
#pragma warning restore EXTEXP0001
        client.WithInternalSecret();
        builder.Services.AddSingleton<UserPool>();
        builder.Services.AddHostedService<AdminWarmUp>();
        var pipeline = client
            .AddStandardResilienceHandler()
            .Configure((options, services) => SetDefaults(options, services.GetRequiredService<ILogger<AdminUsers>>()));
        const string resilience = $"{AdminUsersOptions.SectionName}:{nameof(AdminUsersOptions.Resilience)}";
        builder.AddUnknownKeyWarnings(resilience, typeof(HttpStandardResilienceOptions));
        builder
            .Services.AddOptions<HttpStandardResilienceOptions>(pipeline.PipelineName)
            .BindConfiguration(resilience)
            // The package validates the other values.
            .Validate(options => options.RateLimiter.DefaultRateLimiterOptions.PermitLimit > 0, "PermitLimit must be at least 1.");
        client.ConfigureAdditionalHttpMessageHandlers(
            (handlers, services) =>
            {
                // Run before service discovery, so that each retry can use another replica.
                var handler = handlers.OfType<ResilienceHandler>().Single();
                handlers.Remove(handler);
                var options = services.GetRequiredService<IOptionsMonitor<HttpStandardResilienceOptions>>().Get(pipeline.PipelineName);
                handlers.Insert(0, new SlowAttempts.RequestHandler(options.TotalRequestTimeout.Timeout));
                handlers.Insert(1, handler);
                handlers.Insert(2, new SlowAttempts.AttemptHandler(MaxResponseBytes));
            }
        );
    }

    private static void SetDefaults(HttpStandardResilienceOptions options, ILogger logger)
    {
        // Do not queue requests, because the queue would only grow while Admin is slow.
        options.RateLimiter.DefaultRateLimiterOptions.QueueLimit = 0;
        options.TotalRequestTimeout.Timeout = TimeSpan.FromSeconds(4);
        options.AttemptTimeout.Timeout = TimeSpan.FromSeconds(1);
        options.Retry.MaxRetryAttempts = 2;
        options.Retry.Delay = TimeSpan.FromMilliseconds(100);
        // If one of two replicas is unavailable, half of the requests fail and the retries succeed. The circuit must stay closed.
        options.CircuitBreaker.FailureRatio = 0.9;
        options.CircuitBreaker.SamplingDuration = TimeSpan.FromSeconds(10);
        options.CircuitBreaker.MinimumThroughput = 20;
        options.CircuitBreaker.BreakDuration = TimeSpan.FromSeconds(5);

        // The log of the pipeline is disabled, because it writes a stack trace for each failed request.
        options.CircuitBreaker.OnOpened = opened =>
        {
            Log.Opened(logger, opened.BreakDuration.TotalSeconds);
            return ValueTask.CompletedTask;
        };
        options.CircuitBreaker.OnClosed = _ =>
        {
            Log.Closed(logger);
            return ValueTask.CompletedTask;
        };
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Error, "The circuit breaker for Admin opened for {Seconds} s. Likes get status 503.")]
        internal static partial void Opened(ILogger logger, double seconds);

        [LoggerMessage(LogLevel.Information, "The circuit breaker for Admin closed. Likes are accepted again.")]
        internal static partial void Closed(ILogger logger);
    }
}
