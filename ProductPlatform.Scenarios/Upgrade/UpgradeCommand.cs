using System.CommandLine;

namespace ProductPlatform.Scenarios.Upgrade;

/// <summary>The <c>upgrade</c> command, which <c>./test upgrade</c> runs.</summary>
internal static class UpgradeCommand
{
    /// <param name="run">Runs the upgrade with the options of all commands and prints the table.</param>
    internal static Command Create(Func<ParseResult, Func<ChaosOptions, Task<(bool Succeeded, string Table)>>, Task<int>> run)
    {
        var release = new Option<string>("--from")
        {
            Description = "The source folder of the last release, with a Debug build of the four services.",
            Required = true,
        };
        var command = new Command("upgrade", "Upgrades from the last release and downgrades again, under load and without downtime.")
        {
            release,
        };
        command.SetAction(
            (parse, cancellationToken) =>
                run(parse, options => UpgradeRun.RunAsync(options, Path.GetFullPath(parse.GetValue(release)!), cancellationToken))
        );
        return command;
    }
}
