using System.CommandLine;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.BackupTool;

/// <summary>Backs up and restores an installation of which it knows only the connection strings. See docs/deploy/maintain.md.</summary>
internal static class BackupProgram
{
    /// <summary>The exit code after which the services must stay stopped, because the databases have only a part of a backup.</summary>
    private const int Unfinished = 3;

    public static async Task<int> Main(string[] args)
    {
        if (args is [PlatformVersion.Argument])
            return PlatformVersion.Print();

        await using var platform = new ConnectedPlatform(ConnectedPlatform.ReadSettings());
        var root = new RootCommand("Backs up and restores the databases and the pictures.")
        {
            BackupCommands.Create(platform),
            BackupCommands.Check(),
            RestoreCommand.Create(platform),
            BackupCommands.Repair(platform),
            PodCommands.Create(platform),
        };
        var configuration = new InvocationConfiguration
        {
            EnableDefaultExceptionHandler = false,
            ProcessTerminationTimeout = TimeSpan.FromSeconds(10),
        };
        try
        {
            return await root.Parse(args).InvokeAsync(configuration);
        }
        catch (Exception exception)
            when (exception is OperationException or IOException or UnauthorizedAccessException or OperationCanceledException)
        {
            await Console.Error.WriteLineAsync(
                exception is OperationCanceledException ? "The command was interrupted." : exception.Message
            );
            if (!File.Exists(platform.RestoreMarker))
                return 1;

            await Console.Error.WriteLineAsync("The restore is unfinished, and the services must stay stopped. Repeat the restore.");
            return Unfinished;
        }
    }
}
