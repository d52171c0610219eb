using System.CommandLine;
using System.CommandLine.Help;
using ProductPlatform.AppHost.Commands;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.AppHost.Storage;
using ProductPlatform.Operations.Backups;

namespace ProductPlatform.AppHost.Backups;

/// <summary>The commands <c>backup</c>, <c>restore</c> and <c>repair</c> of <c>./run</c>. Their backups have the format of those of a server.</summary>
/// <param name="HostArguments">The arguments before the command. They select the data directory.</param>
internal sealed record BackupCommand(string[] HostArguments, string[] Arguments)
{
    /// <summary>The folder in which the user has called <c>./run</c>, which changes to the checkout.</summary>
    private const string CallerVariable = "PRODUCTPLATFORM_CALLER";

    public async Task<int> RunAsync()
    {
        var folder = new Argument<string?>("folder") { Arity = ArgumentArity.ZeroOrOne };
        folder.Description = "The folder with the backups. The default is 'backups' in the data directory.";
        var backup = new Command("backup", "Saves the databases and the pictures, whether or not the platform runs.") { folder };
        backup.SetAction((parse, token) => BackUpAsync(parse.GetValue(folder), token));

        var restore = RestoreOptions.CreateCommand("Restores a backup. Stop the platform first.");
        restore.SetAction((parse, token) => RestoreAsync(RestoreOptions.From(parse), token));

        var repair = new Command("repair", "Brings lost or damaged photos back from the backups.") { folder };
        repair.SetAction((parse, token) => RepairAsync(parse.GetValue(folder), token));

        var root = new Command("./run", "Put settings such as --production before the command.")
        {
            new HelpOption(),
            backup,
            restore,
            repair,
        };
        var configuration = new InvocationConfiguration
        {
            EnableDefaultExceptionHandler = false,
            // After Ctrl-C, the servers need this time to stop.
            ProcessTerminationTimeout = TimeSpan.FromMinutes(1),
        };
        try
        {
            return await root.Parse(Arguments).InvokeAsync(configuration);
        }
        catch (Exception exception) when (exception is OperationException or IOException or UnauthorizedAccessException)
        {
            throw new DistributedApplicationException(exception.Message, exception);
        }
        catch (OperationCanceledException exception)
        {
            throw new DistributedApplicationException("The command was interrupted. You can repeat it.", exception);
        }
    }

    private static string Resolve(string path) =>
        Path.GetFullPath(path, Environment.GetEnvironmentVariable(CallerVariable) ?? Environment.CurrentDirectory);

    private static string ChooseFolder(LocalPlatform platform, string? folder) =>
        folder is null ? Path.Combine(platform.Folder, "backups") : Resolve(folder);

    private static Task<Backup> CreateAsync(
        LocalPlatform platform,
        DirectoryAccess access,
        string? folder,
        CancellationToken cancellationToken
    ) =>
        new BackupWriter(platform, ChooseFolder(platform, folder), Console.Error, TimeProvider.System).CreateAsync(
            access.Collect(),
            cancellationToken
        );

    /// <summary>Starts the servers, unless the platform runs.</summary>
    private static async Task<LocalPlatform> OpenAsync(
        IDistributedApplicationBuilder builder,
        string command,
        CancellationToken cancellationToken
    )
    {
        var data = DataSet.Choose(builder).Folder;
        if (Installation.Read(data).IsNew)
        {
            throw new OperationException(
                $"{data} has no data. If you use --production, --DataSet or --DataDirectory, put it before '{command}'."
            );
        }

        return await LocalPlatform.FindRunningAsync(data)
            ?? await LocalPlatform.StartServersAsync(builder, data, further: [], cancellationToken);
    }

    private async Task BackUpAsync(string? folder, CancellationToken cancellationToken)
    {
        var builder = HostSettings.CreateBuilder(HostArguments, hasDashboard: false);
        await using var platform = await OpenAsync(builder, "backup", cancellationToken);
        platform.BackupFolder = folder is null ? null : Resolve(folder);
        var backup = await CreateAsync(platform, new DirectoryAccess(platform.Folder, builder.Configuration), folder, cancellationToken);
        await Console.Out.WriteLineAsync(backup.Folder, CancellationToken.None);
        PictureLoss.Check(platform, backup.ReadInventory());
    }

    private async Task RepairAsync(string? folder, CancellationToken cancellationToken)
    {
        await using var platform = await OpenAsync(
            HostSettings.CreateBuilder(HostArguments, hasDashboard: false),
            "repair",
            cancellationToken
        );
        await new PictureRepair(platform, ChooseFolder(platform, folder), Console.Out).RunAndReportAsync(cancellationToken);
    }

    private async Task RestoreAsync(RestoreOptions options, CancellationToken cancellationToken)
    {
        var backup = await Backup.OpenAsync(Resolve(options.Folder), cancellationToken);
        var builder = HostSettings.CreateBuilder(HostArguments, hasDashboard: false);
        var data = DataSet.Choose(builder).Folder;
        if (await WorkerSettings.ReadAsync(data, Service.AdminWorker.Name) is not null)
            throw new OperationException($"The platform runs with the data in {data}. Stop it with Ctrl-C, and repeat the command.");

        var further = backup.ListDatabases().Except(SavedDatabase.OfPlatform).Select(database => database.Name);
        await using var platform = await LocalPlatform.StartServersAsync(builder, data, further, cancellationToken);
        var restoration = new Restoration(platform, backup, Console.Out);
        var access = new DirectoryAccess(data, builder.Configuration);
        await restoration.PrepareAsync(options, () => CreateAsync(platform, access, folder: null, cancellationToken), cancellationToken);
        var added = access.Restore(backup);
        restoration.Undo = () => added.ForEach(File.Delete);
        foreach (var file in added)
        {
            await Console.Out.WriteLineAsync(
                $"The data of the backup needs this access rule outside Development: {file}",
                CancellationToken.None
            );
        }

        await restoration.RunAsync(cancellationToken);
        restoration.Complete();
        if (restoration.PictureWarning is { } warning)
            await Console.Out.WriteLineAsync(warning, CancellationToken.None);
    }
}
