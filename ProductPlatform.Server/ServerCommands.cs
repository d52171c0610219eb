using System.CommandLine;
using System.CommandLine.Help;
using ProductPlatform.Server.Backups;
using ProductPlatform.Server.Installing;
using ProductPlatform.Server.Monitoring;
using ProductPlatform.Server.Platform;
using Command = System.CommandLine.Command;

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

        var configuration = new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false };
        return Create().Parse(args).InvokeAsync(configuration, cancellationToken);
    }

    internal static Command Create()
    {
        var root = new Command("productplatform", "Installs and operates ProductPlatform on this server.")
        {
            new HelpOption(),
            new VersionOption(),
            CreateInstall(),
            new Command("status", "Says whether all is well. The exit code is 1 if it isn't.").Reading(StatusReport.PrintAsync),
            new Command("backup", "Saves both databases, the pictures and the secrets.").Changing(
                (_, token) => ServerBackup.RunAsync(InstalledPlatform.Open(), token)
            ),
            RestoreOptions
                .CreateCommand("Restores a backup. On a new server, it also installs the shop.")
                .Changing((parse, token) => ServerRestore.RunAsync(RestoreOptions.From(parse), token)),
            CreateUpgrade(),
            new Command("uninstall", "Removes the services and programs, and keeps the data.").Changing(
                (_, token) => Uninstaller.RunAsync(token)
            ),
            new Command("watch", "Sends a mail about each new problem, and restarts a stuck broker. A timer runs it every minute.").Reading(
                Alerts.WatchAsync
            ),
            // An upgrade, which has the lock, calls this command of the other version.
            new Command(Upgrade.ConfigureCommand, "Writes the units and Caddy's configuration for this version.")
            {
                Hidden = true,
            }.Reading(Upgrade.ConfigureAsync),
            CreateWriteUnits(),
        };
        foreach (var worker in Workers)
            root.Add(new Command(worker.Name, $"Runs an operator command of {worker.Program}. '{worker.Name} --help' lists them."));
        return root;
    }

    private static Command CreateInstall()
    {
        var host = new Argument<string>("host") { Description = "The host name of the shop, such as shop.example.com." };
        var email = new Option<string>("--email") { Description = "Your address, for the administrator, certificates and alerts." };
        email.Required = true;
        var adminHost = new Option<string>("--admin-host") { Description = "The host name of the dashboard. The default is admin.<host>." };
        var webServer = new Option<WebServer?>("--web-server")
        {
            Description = "With nginx or apache, installs no Caddy and prints the configuration for that server.",
            HelpName = "caddy|nginx|apache",
        };
        var authority = new Option<string>("--acme-directory") { Description = "The URL of another certificate authority than Caddy's." };
        var skipDns = new Option<bool>("--skip-dns-check") { Description = "Continues although the names lead to other addresses." };
        return new Command("install", "Puts the shop on the internet. You can repeat it, also with other options.")
        {
            host,
            email,
            adminHost,
            webServer,
            authority,
            skipDns,
        }.Changing(
            (parse, token) =>
            {
                var request = new SiteRequest(parse.GetRequiredValue(host), parse.GetRequiredValue(email))
                {
                    AdminHost = parse.GetValue(adminHost),
                    WebServer = parse.GetValue(webServer),
                    AcmeDirectory = parse.GetValue(authority),
                };
                return Installer.RunAsync(request.Apply(Site.Find()), parse.GetValue(skipDns), token);
            }
        );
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

    private static Command Reading(this Command command, Func<CancellationToken, Task<int>> run)
    {
        command.SetAction(
            (_, cancellationToken) =>
            {
                RequireRoot();
                return run(cancellationToken);
            }
        );
        return command;
    }

    /// <summary>Sets an action that runs after other changing commands have ended, such as the nightly backup.</summary>
    private static Command Changing(this Command command, Func<ParseResult, CancellationToken, Task> run)
    {
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                RequireRoot();
                using var held = await OperationLock.AcquireAsync(cancellationToken);
                await run(parse, cancellationToken);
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
