namespace ProductPlatform.ServiceDefaults;

internal sealed record StartWarning(string Text, bool IsUnknownKey);

public static partial class StartWarnings
{
    /// <summary>Adds a warning. It is logged when the process starts, because no logger exists while the services are configured.</summary>
    public static void AddStartWarning(this IServiceCollection services, string warning) =>
        services.AddStartWarning(new StartWarning(warning, IsUnknownKey: false));

    internal static void AddStartWarning(this IServiceCollection services, StartWarning warning)
    {
        services.AddSingleton(warning);
        services.AddSingleton<IHostedService>(provider => new Writer(warning.Text, provider.GetRequiredService<ILogger<Writer>>()));
    }

    private sealed partial class Writer(string warning, ILogger<Writer> logger) : BackgroundService
    {
        protected override Task ExecuteAsync(CancellationToken stoppingToken)
        {
            Log.ConfigurationWarning(logger, warning);
            return Task.CompletedTask;
        }

        private static partial class Log
        {
            [LoggerMessage(LogLevel.Warning, "{Warning}")]
            internal static partial void ConfigurationWarning(ILogger logger, string warning);
        }
    }
}
