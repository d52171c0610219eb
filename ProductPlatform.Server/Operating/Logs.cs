using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Operating;

/// <summary>The command <c>logs</c>.</summary>
internal static class Logs
{
    private const string Broker = "rabbitmq";

    /// <summary>The units of each name. Without a name, the command shows those of the platform.</summary>
    private static readonly Dictionary<string, string[]> Sources = new(
        Service.All.ToDictionary(service => service.Name, service => (string[])[Units.GetName(service)])
    )
    {
        ["backup"] = [Units.BackupService],
        ["watch"] = [Units.WatchService],
        ["caddy"] = [Caddy.Unit],
        ["mariadb"] = ["mariadb.service", "mysql.service"],
        [Broker] = [LocalBroker.Unit],
    };

    public static string[] Names => [.. Sources.Keys];

    /// <param name="follows">Whether new lines are shown until the command is interrupted.</param>
    public static async Task<int> ShowAsync(string? name, int lines, bool follows, CancellationToken cancellationToken)
    {
        string[] options = follows ? [$"--lines={lines}", "--follow"] : [$"--lines={lines}"];
        var units = name is null ? [.. Service.All.Select(Units.GetName), Units.BackupService, Units.WatchService] : Sources[name];
        // RabbitMQ writes to files, and not to the journal.
        var command =
            name == Broker && BrokerLog.ListFiles() is [_, ..] files
                ? Tool.Create("tail", [.. options, .. files])
                : Tool.Create("journalctl", [.. options, "--no-pager", "--all", .. units.Select(unit => $"--unit={unit}")]);
        var mask = new SecretMask(SettingsFile.Read());
        try
        {
            var result = await command
                .WithStandardOutputPipe(PipeTarget.ToDelegate(line => Console.WriteLine(mask.Apply(line))))
                .WithStandardErrorPipe(PipeTarget.ToDelegate(line => Console.Error.WriteLine(line)))
                .WithValidation(CommandResultValidation.None)
                .ExecuteAsync(cancellationToken);
            return result.ExitCode;
        }
        catch (OperationCanceledException)
        {
            return 0;
        }
    }
}
