using ProductPlatform.Server.Backups;
using ProductPlatform.Server.OffSite;
using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Recovery;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>
/// The commands <c>upgrade</c> and <c>rollback</c>. Migrations only add to the schema, so a return to the previous version restores no
/// backup, and loses no like that arrived meanwhile.
/// </summary>
internal static class Upgrade
{
    public static async Task RunAsync(string archive, CancellationToken cancellationToken)
    {
        var installed = InstalledPlatform.Open().Release;
        Progress.Step($"Copying the programs to {Paths.Programs}");
        var next = await Release.AddAsync(archive, cancellationToken);
        if (next == installed && !File.Exists(Paths.UpgradeMarker))
            Console.WriteLine($"Version {next.Version} is installed already.");
        else
            await SwitchAsync(next, cancellationToken);
    }

    public static async Task SwitchAsync(Release next, CancellationToken cancellationToken)
    {
        var installed = InstalledPlatform.Open();
        await SettingsCheck.RequireValidAsync(installed with { Release = next }, cancellationToken);
        var known = await installed.FindFailuresAsync(cancellationToken);
        try
        {
            Progress.Step("Making a backup");
            Console.WriteLine($"  The data is saved in {(await ServerBackup.CreateIfWholeAsync(installed, cancellationToken)).Folder}");
            Progress.Step($"Migrating the databases, while version {installed.Release.Version} runs");
            await (installed with { Release = next }).MigrateAsync(cancellationToken);
        }
        catch (OperationException exception)
        {
            throw new OperationException(
                $"{exception.Message}\nThe upgrade has failed. Version {installed.Release.Version} is still installed.",
                exception
            );
        }

        await ReplaceAsync(installed, next, known, "upgrade", cancellationToken);
        if (File.Exists(OffSiteSettings.File))
            Console.WriteLine($"To restore the next copies, you need {OffSiteSetup.DescribePrograms(next.Version)}.");
        Console.WriteLine($"Version {next.Version} runs.");
    }

    /// <summary>It makes no backup, because it changes no data, and the installed version may be too broken for one.</summary>
    public static async Task RollBackAsync(CancellationToken cancellationToken)
    {
        UnfinishedRestore.Refuse();
        var installed = InstalledPlatform.Open();
        // After an interrupted upgrade, the installed version is the one that ran before it.
        var isInterrupted = File.Exists(Paths.UpgradeMarker) && Files.Read(Paths.UpgradeMarker) != "rollback";
        var previous = (isInterrupted ? installed.Release : installed.Release.Previous)
            ?? throw new OperationException(
                $"This server has no version before {installed.Release.Version}. To use another one, run: sudo productplatform upgrade <archive>"
            );

        // Unchanged settings need no check, which the programs of a broken version could fail.
        if (WorkingSettings.DifferFrom(installed.Settings) || LineCheck.FindProblems(installed.Settings) is not [])
            await SettingsCheck.RequireValidAsync(installed, cancellationToken);
        await DatabaseCheck.RequireWorkingAsync(installed.Settings, cancellationToken);
        await ReplaceAsync(installed, previous, await installed.FindFailuresAsync(cancellationToken), "rollback", cancellationToken);
        Console.WriteLine($"Version {previous.Version} runs, with all data.");
        if (isInterrupted)
            return;

        // Otherwise, a second rollback would return to the version that was just left.
        previous.ForgetPrevious();
        Console.WriteLine(
            $"To use version {installed.Release.Version} again, run: sudo productplatform upgrade {installed.Release.Folder}"
        );
    }

    /// <summary>Writes the configuration of the version to which this program belongs.</summary>
    public static async Task<int> ConfigureAsync(CancellationToken cancellationToken)
    {
        var installed = InstalledPlatform.Open();
        if (installed.Release != Release.Own)
        {
            await Release.Own.SetPreviousAsync(installed.Release);
            // The installed version may keep no copy.
            await WorkingSettings.ObserveAsync(installed, Paths.Settings, cancellationToken);
        }

        var platform = installed with { Release = Release.Own };
        if (InitialSettings.CorrectComments(platform.Settings) is var corrected && corrected.Text != platform.Settings.Text)
            corrected.Save();
        await Units.WriteAsync(platform, cancellationToken);
        if (LocalBroker.IsManaged(platform.Settings))
            await LocalBroker.UpdatePoliciesAsync(cancellationToken);
        if (LocalBroker.IsOwn(platform.Settings))
            LocalBroker.RestrictHelperNodes();
        if (platform.Site.WebServer == WebServer.Caddy)
            await Caddy.UpdateAsync(platform.Site, cancellationToken);
        await Systemd.RunAsync(["start", .. Units.Timers], cancellationToken);
        return 0;
    }

    /// <param name="command">The name of the command, for its messages.</param>
    private static async Task ReplaceAsync(
        InstalledPlatform installed,
        Release next,
        List<HealthFailure> known,
        string command,
        CancellationToken cancellationToken
    )
    {
        var version = installed.Release.Version;
        try
        {
            Progress.Step($"Switching to version {next.Version}");
            if (next != installed.Release)
                AtomicFile.Write(Paths.UpgradeMarker, command);
            await ActivateAsync(installed with { Release = next }, known, cancellationToken);
        }
        catch (Exception exception)
        {
            // Catch everything, also Ctrl-C: a version that hasn't passed its check must not stay.
            await Console.Error.WriteLineAsync(
                cancellationToken.IsCancellationRequested ? $"The {command} was interrupted." : exception.Message,
                CancellationToken.None
            );
            Progress.Step($"Returning to version {version}");
            if (await WorkingSettings.TryReturnAsync(installed, (platform, token) => ActivateAsync(platform, known, token)) is { } outcome)
                await Console.Error.WriteLineAsync(outcome, CancellationToken.None);
            else
                await ActivateAsync(installed, known, CancellationToken.None);
            throw new OperationException($"The {command} has failed. Version {version} runs again, with all data.", exception);
        }
        finally
        {
            Progress.End();
        }
    }

    /// <summary>The command <c>productplatform</c> stays that of the previous version until the check has passed.</summary>
    private static async Task ActivateAsync(InstalledPlatform platform, List<HealthFailure> known, CancellationToken cancellationToken)
    {
        await platform.Release.ConfigureAsync(cancellationToken);
        await platform.RestartAsync(known, cancellationToken);
        await Files.LinkAsync(Paths.Current, platform.Release.Folder);
        File.Delete(Paths.UpgradeMarker);
        WorkingSettings.Save(platform.Settings);
        platform.Release.DeleteOthers();
    }
}
