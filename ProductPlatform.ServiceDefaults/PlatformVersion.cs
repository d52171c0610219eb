using System.Reflection;

namespace ProductPlatform.ServiceDefaults;

/// <summary>The version of the programs. The build sets it in eng/Version.targets.</summary>
public static partial class PlatformVersion
{
    public const string Argument = "--version";

    /// <summary>The number of the release and the commit, such as <c>1.1.0+0123abc</c>. If the commit is unknown, only the number.</summary>
    public static string Text { get; } =
        AppContext.GetData("ProductPlatform.Version") as string
        ?? typeof(PlatformVersion).Assembly.GetCustomAttribute<AssemblyInformationalVersionAttribute>()!.InformationalVersion;

    /// <summary>Implements <see cref="Argument"/>, and returns the exit code.</summary>
    public static int Print()
    {
        Console.WriteLine(Text);
        return 0;
    }

    /// <summary>Logs the version when the process starts.</summary>
    internal static void AddVersionLog(this IServiceCollection services) => services.AddHostedService<Writer>();

    private sealed class Writer(IHostEnvironment environment, ILogger<Writer> logger) : IHostedService
    {
        public Task StartAsync(CancellationToken cancellationToken)
        {
            Log.Starting(logger, environment.ApplicationName, Text);
            return Task.CompletedTask;
        }

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private static partial class Log
    {
        [LoggerMessage(LogLevel.Information, "Starting {Program} {Version}")]
        internal static partial void Starting(ILogger logger, string program, string version);
    }
}
