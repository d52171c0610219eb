using System.CommandLine;
using System.CommandLine.Help;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Operating;
using ProductPlatform.Server.Platform;
using Command = System.CommandLine.Command;
using CommandResult = System.CommandLine.Parsing.CommandResult;

namespace ProductPlatform.Server;

/// <summary>The command line of <c>productplatform</c>.</summary>
internal static class ServerCommands
{
    private static readonly Service[] Workers = [Service.AdminWorker, Service.MainWorker];

    public static Task<int> RunAsync(string[] args, CancellationToken cancellationToken)
    {
        // The worker reads its own arguments, including --help.
        if (args is [var name, .. var arguments] && Array.Find(Workers, worker => worker.Name == name) is { } named)
        {
            RequireRoot();
            return OperatorCommand.RunAsync(InstalledPlatform.Open(), named, arguments);
        }

        var parsed = Create().Parse(args);
        // In the description of the command, the path would be wrapped.
        if (parsed.Action is HelpAction)
            Console.WriteLine($"Manual (start with docs/README.md):\n  {Release.Own.Folder}/{Paths.Manual}\n");

        var configuration = new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false };
        return parsed.InvokeAsync(configuration, cancellationToken);
    }

    internal static Command Create()
    {
        var root = new Command("productplatform", "Installs and operates ProductPlatform on this server.")
        {
            new HelpOption(),
            new VersionOption(),
            InstallCommand.Create(),
            new Command("status", "Says whether all is well. The exit code is 1 if it isn't.").Reading(StatusReport.PrintAsync),
            new Command("check-settings", "Checks the settings without applying them.").Changing(
                (_, token) => SettingsCheck.RunAsync(token)
            ),
            new Command("test-mail", "Sends a mail to the address of the alerts.").Reading(ServerMail.SendTestAsync),
            new Command("restart", "Checks and applies the settings. If a service fails, the last working ones return.").Changing(
                (_, token) => Restart.RunAsync(token)
            ),
            CreateLogs(),
            new Command(
                "repair",
                "Repairs the broker, the accounts and the photos, ends an interrupted command, and brings the shop and the dashboard into agreement."
            ).Changing((_, token) => Repair.RunAsync(token)),
            new Command("backup", "Saves both databases, the pictures and the secrets.").Changing(
                (_, token) => NightlyBackup.RunAsync(InstalledPlatform.OpenRunning(), token)
            ),
            OffSiteCommands.Create(),
            RestoreCommand.Create(),
            CreateConfirmLive(),
            CreateUpgrade(),
            new Command("rollback", "Returns to the version before the last upgrade, and keeps all data.").Changing(
                (_, token) => Upgrade.RollBackAsync(token)
            ),
            new Command("uninstall", "Removes the services and programs, and keeps the data.").Changing(
                (_, token) => Uninstaller.RunAsync(token)
            ),
            new Command(
                "watch",
                "Reports problems, sends the heartbeat, and restarts a stuck broker. A timer runs it every minute."
            ).Reading(Alerts.WatchAsync),
            // An upgrade, which has the lock, calls this command of the other version.
            new Command(Release.ConfigureCommand, "Writes the units and Caddy's configuration for this version.")
            {
                Hidden = true,
            }.Reading(Upgrade.ConfigureAsync),
            new Command(AppliedSettings.Command, "Lets the services read the settings, if these are valid.") { Hidden = true }.Reading(
                AppliedSettings.TakeOverAsync
            ),
            new Command(ServiceUnit.SuccessorCommand, "Looks in the copies for a server that has replaced this one.")
            {
                Hidden = true,
            }.Reading(LiveShop.WatchAsync),
            CreateWriteUnits(),
        };
        foreach (var worker in Workers)
            root.Add(new Command(worker.Name, $"Runs an operator command of {worker.Program}. '{worker.Name} --help' lists them."));
        return root;
    }

    private static Command CreateConfirmLive()
    {
        var skipDns = new Option<bool>("--skip-dns-check") { Description = "Continues although the shop's name leads to another address." };
        const string description = "Makes this server the live shop, although another one has replaced it.";
        return new Command(LiveShop.ConfirmCommand, description) { skipDns }.Changing(
            (parse, token) => LiveConfirmation.RunAsync(parse.GetValue(skipDns), token)
        );
    }

    private static Command CreateLogs()
    {
        var service = new Argument<string?>("service")
        {
            Description = "Whose log to show. The default is that of the four services, the backup and the alerts.",
            Arity = ArgumentArity.ZeroOrOne,
        };
        service.AcceptOnlyFromAmong(Logs.Names);
        var follow = new Option<bool>("--follow", "-f") { Description = "Also shows new lines, until Ctrl-C." };
        var lines = new Option<int>("--lines", "-n") { Description = "The number of lines.", DefaultValueFactory = _ => 200 };
        var command = new Command("logs", "Shows the end of the log.") { service, follow, lines };
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                RequireRoot();
                var exitCode = await Logs.ShowAsync(
                    parse.GetValue(service),
                    parse.GetValue(lines),
                    parse.GetValue(follow),
                    cancellationToken
                );
                return cancellationToken.IsCancellationRequested ? 0 : exitCode;
            }
        );
        return command;
    }

    private static Command CreateUpgrade()
    {
        var archive = new Argument<string>("archive") { Description = "The archive of another version, or its extracted folder." };
        return new Command("upgrade", "Makes a backup and switches to another version. If that doesn't work, it switches back.")
        {
            archive,
        }.Changing((parse, token) => Upgrade.RunAsync(parse.GetRequiredValue(archive), token));
    }

    /// <summary><c>./productplatform --production</c> calls this command, and then enables and starts the units.</summary>
    private static Command CreateWriteUnits()
    {
        var folder = new Argument<DirectoryInfo>("folder") { Description = "The folder for the units." };
        var settings = new Argument<FileInfo>("settings") { Description = "The file with the variables of the services." };
        var command = new Command("write-units", "Writes the units of the four services of this archive.") { folder, settings };
        command.Hidden = true;
        command.SetAction(parse =>
            Units.WriteServices(Release.Own, parse.GetRequiredValue(folder).FullName, parse.GetRequiredValue(settings).FullName)
        );
        return command;
    }

    private static Command Reading(this Command command, Func<CancellationToken, Task<int>> run) =>
        command.Reading((_, cancellationToken) => run(cancellationToken));

    internal static Command Reading(this Command command, Func<ParseResult, CancellationToken, Task<int>> run)
    {
        command.SetAction(
            (parse, cancellationToken) =>
            {
                RequireRoot();
                return run(parse, cancellationToken);
            }
        );
        return command;
    }

    /// <summary>Sets an action that runs after other changing commands have ended, such as the nightly backup.</summary>
    internal static Command Changing(this Command command, Func<ParseResult, CancellationToken, Task> run)
    {
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                RequireRoot();
                try
                {
                    var name = parse.RootCommandResult.Children.OfType<CommandResult>().Single().Command.Name;
                    using var held = await OperationLock.AcquireAsync(name, cancellationToken);
                    await run(parse, cancellationToken);
                }
                catch (Exception)
                {
                    Progress.End();
                    if (await OutageNotice.FindAsync() is { } notice)
                        await Console.Error.WriteLineAsync(notice, CancellationToken.None);
                    throw;
                }
                finally
                {
                    Progress.End();
                    // A failure of the report is no failure of the command.
                    await DashboardReport.RefreshAsync(cancellationToken).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
            }
        );
        return command;
    }

    private static void RequireRoot()
    {
        if (!OperatingSystem.IsLinux() || !Environment.IsPrivilegedProcess)
            throw new OperationException("This command needs root on a Linux server. Put sudo in front of it.");
    }
}
