using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Recovery;

/// <summary>Makes the broker and the database server usable. <c>repair</c> and <c>restore</c> both do this, so neither needs the other.</summary>
internal static class ServerRecovery
{
    public static async Task RecoverBrokerAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        var hasBroker = LocalBroker.IsManaged(settings);
        if (hasBroker)
            await BrokerRebuild.RunIfNeededAsync(settings, cancellationToken);

        // A broker that doesn't start also stops an upgrade of the system.
        if (!await Packages.AreCompleteAsync(cancellationToken))
        {
            Progress.Step("Completing the installation of the system's packages");
            await Packages.CompleteAsync(cancellationToken);
        }

        if (!hasBroker)
            return;
        if (await LocalBroker.LacksDefinitionsAsync(cancellationToken))
            RepairNotes.Begin();
        await LocalBroker.PrepareAsync(settings, cancellationToken);
    }

    /// <summary>Leaves a running server with both databases and accounts. The databases can be empty.</summary>
    /// <param name="restore">Null for a repair, which replaces no data.</param>
    /// <returns>The state in which it has found the databases.</returns>
    /// <exception cref="OperationException">The data is damaged, and may not be replaced. The message has the remedy.</exception>
    public static async Task<DatabaseState> RecoverDatabaseAsync(
        SettingsFile settings,
        RestoreOptions? restore,
        CancellationToken cancellationToken
    )
    {
        if (!LocalDatabase.IsManaged(settings) || await LocalDatabase.FindUnitAsync(cancellationToken) is not { } unit)
            return DatabaseState.Working;

        Progress.Step("Checking the database server");
        await Tool.Create("systemctl", "start", unit).TryRunAsync(cancellationToken);
        var condition = await DatabaseCheck.ExamineAsync(settings, readsAllRows: true, cancellationToken);
        if (condition.State == DatabaseState.Empty && LocalDatabase.IsOwn(settings))
        {
            // A server keeps running after its files are deleted, and would write the backup to files that no longer exist.
            await Tool.Create("systemctl", "restart", unit).TryRunAsync(cancellationToken);
            condition = await DatabaseCheck.ExamineAsync(settings, readsAllRows: false, cancellationToken);
        }

        if (condition.State == DatabaseState.Stopped)
        {
            var advice = "If 'sudo productplatform logs mariadb' shows another cause than its files, correct that and repeat the command.";
            condition = new(DatabaseState.DamagedFiles, $"{condition.Cause} {advice}");
        }

        if (condition.State is DatabaseState.DamagedFiles or DatabaseState.DamagedTable)
        {
            var isOwn = LocalDatabase.IsOwn(settings);
            if (restore is not { MayReplace: true, SkipsBackup: true } || (!isOwn && condition.State == DatabaseState.DamagedFiles))
                throw new OperationException(condition.Describe(settings, restore?.Folder));
            if (isOwn)
                await DatabaseRebuild.RunAsync(condition, cancellationToken);
        }

        if (condition.State != DatabaseState.Working)
        {
            Progress.Step("Creating the missing databases and accounts");
            await LocalDatabase.PrepareAsync(settings, cancellationToken);
        }

        return condition.State;
    }
}
