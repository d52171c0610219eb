using ProductPlatform.Server.Platform;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Recovery;

/// <summary>Sets aside the damaged files of the MariaDB that <c>install</c> has installed, so that a backup can be restored.</summary>
/// <param name="data">The data directory of the server.</param>
internal sealed class DatabaseRebuild(string data)
{
    private const string Unit = "mariadb.service";
    private const string User = "mysql";
    private const long RequiredBytes = 500 * Disk.Mebibyte;

    private static readonly string[] SystemFolders = ["mysql", "performance_schema", "sys", "lost+found"];

    /// <summary>No step is canceled, so that an interruption doesn't leave the files in two places.</summary>
    private static readonly CancellationToken None = CancellationToken.None;

    private readonly string _kept = $"{data}-{TimeProvider.System.GetUtcNow():yyyyMMdd'T'HHmmss'Z'}";

    /// <summary>Leaves a running server. The place of the files is added to <see cref="Paths.RepairMarker"/>.</summary>
    public static async Task RunAsync(DatabaseCondition condition, CancellationToken cancellationToken)
    {
        const string option = "--datadir=";
        var options = await Tool.Create("my_print_defaults", "--mysqld").RunAsync(cancellationToken);
        var configured = options.Split('\n').LastOrDefault(line => line.StartsWith(option, StringComparison.Ordinal));
        var folder = configured?[option.Length..].TrimEnd('/') ?? "/var/lib/mysql";
        await new DatabaseRebuild(Disk.FindLinkTarget(folder) ?? folder).RunAsync(condition);
    }

    private static async Task MoveContentAsync(string source, string target)
    {
        // The folder itself stays, because it can be the root of a disk.
        if (Directory.GetFileSystemEntries(source) is [_, ..] entries)
            await Tool.Create("mv", [$"--target-directory={target}", .. entries]).RunAsync(None);
    }

    /// <summary>A connection to a socket unit would start the server again.</summary>
    private static async Task StopAsync()
    {
        await Tool.Create("systemctl", "stop", "mariadb.socket", "mariadb-extra.socket").TryRunAsync(None);
        await Systemd.RunAsync(["stop", Unit], None);
    }

    private async Task RunAsync(DatabaseCondition condition)
    {
        if (Disk.Find(data).AvailableFreeSpace < RequiredBytes)
        {
            throw new OperationException(
                $"Make room for {RequiredBytes / Disk.Mebibyte} MiB on the disk of {data}, and repeat the command."
            );
        }

        Progress.Step($"Keeping the damaged files in {_kept}");
        await Tool.Create("install", "--directory", $"--owner={User}", $"--group={User}", data).RunAsync(None);
        var folders = new DirectoryInfo(data).GetDirectories().Select(folder => folder.Name).ToList();
        var others = folders.Except([.. SystemFolders, .. LocalDatabase.Names]).ToList();
        var note = $"The damaged files of the database server are in {_kept}. Delete them when you no longer need them.\n";
        Disk.CreatePrivateFolder(_kept);
        if (condition.State == DatabaseState.DamagedTable && others is not [])
        {
            // The databases of other programs still work, so the server keeps running.
            await Tool.Create("cp", ["--archive", .. folders.Intersect(LocalDatabase.Names), _kept])
                .WithWorkingDirectory(data)
                .RunAsync(None);
        }
        else
        {
            await ReplaceAsync();
            note += others is []
                ? ""
                : $"Not brought back: the databases {string.Join(", ", others)} of other programs, and their accounts.\n";
        }

        RepairNotes.Add(note);
    }

    private async Task ReplaceAsync()
    {
        await StopAsync();
        await MoveContentAsync(data, _kept);
        try
        {
            // Under AppArmor, the server may not change its user.
            await Tool.Create("mariadb-install-db", $"--datadir={data}", "--skip-test-db", "--skip-name-resolve")
                .WithCredentials(credentials => credentials.SetUserName(User))
                .RunAsync(None);
            // At an upgrade, the package reads the version of the data from the name of this file.
            foreach (var flag in new DirectoryInfo(_kept).GetFiles("debian-*.flag"))
                AtomicFile.Write(Path.Combine(data, flag.Name), "");
            await Systemd.RunAsync(["start", Unit], None);
        }
        catch (OperationException exception)
        {
            await StopAsync();
            await Tool.Create("find", data, "-mindepth", "1", "-delete").RunAsync(None);
            await MoveContentAsync(_kept, data);
            Directory.Delete(_kept);
            throw new OperationException(
                "The database server doesn't start without its files either, so it has them again. "
                    + "Correct the cause in its log, and repeat the command. See: sudo productplatform logs mariadb",
                exception
            );
        }

        // The services must not use the empty databases. After 'uninstall', their units are missing.
        await Tool.Create("systemctl", ["stop", .. Service.All.Select(Units.GetName)]).TryRunAsync(None);
    }
}
