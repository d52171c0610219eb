using Admin.Worker.Import;
using Admin.Worker.Pictures;
using Admin.Worker.Reconcile;
using Admin.Worker.Resync;
using Admin.Worker.Users;

namespace Admin.Worker;

internal static class Program
{
    /// <summary>Without a command, the process runs the consumers and jobs of <see cref="AdminWorker.AddWork"/>.</summary>
    public static Task<int> Main(string[] args) =>
        WorkerHost.RunAsync<AdminWorker>(
            args,
            MigrateCommand.Create<AdminWorker, AdminDbContext>(
                "Creates or updates the database, then exits. In Development it adds demonstration data to an empty database.",
                builder => builder.AddUsers(),
                Seeding.RunAsync
            ),
            DatabaseCommand.Create<AdminWorker, AdminDbContext>(AdminDataExtensions.ConnectionName),
            RelayCommand.Create<AdminWorker>(builder => builder.AddAdminPublishing()),
            DemoDataCommand.Create(),
            InviteCommand.Create(),
            ClaimAdminCommand.Create(),
            AccountCommands.CreateSuperuser(),
            AccountCommands.ChangePassword(),
            RemoveSecondFactorCommand.Create(),
            ResyncCommand.Create(),
            AwaitShopCommand.Create(),
            ReconcileCommand.Create(),
            PictureInventory.CreateCommand(),
            ResumeSendingCommand.Create(),
            ImportCommand.Create()
        );
}
