using ProductPlatform.Processes.CommandLine;
using ProductPlatform.Server.Platform;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.Server;

/// <summary>Installs and operates the platform on one server with systemd. See docs/server/install.md.</summary>
internal static class ServerProgram
{
    public static async Task<int> Main(string[] args)
    {
        if (args is [PlatformVersion.Argument])
            return PlatformVersion.Print();

        using var interruption = new Interruption();
        try
        {
            return await ServerCommands.RunAsync(args, interruption.Token);
        }
        catch (OperationCanceledException) when (interruption.Token.IsCancellationRequested)
        {
            await Console.Error.WriteLineAsync("The command was interrupted. You can repeat it.");
            return 130;
        }
        catch (Exception exception) when (exception is OperationException or IOException or UnauthorizedAccessException)
        {
            await Console.Error.WriteLineAsync(AdaptCommands(exception.Message));
            return 1;
        }
    }

    /// <summary>Until the platform is installed, only the archive has the commands that a message names.</summary>
    private static string AdaptCommands(string message) =>
        File.Exists(Paths.Command)
            ? message
            : message.Replace(
                PrintedCommands.ServerPrefix,
                $"sudo {PrintedCommands.Quote(Release.Own.Launcher)}",
                StringComparison.Ordinal
            );
}
