using ProductPlatform.Operations.Backups;

namespace ProductPlatform.Operations;

/// <summary>One of the four processes.</summary>
/// <param name="Name">The name in commands and in the names of units.</param>
/// <param name="Program">The name of the project and of its program.</param>
public sealed record Service(string Name, string Program)
{
    public static readonly Service AdminApi = new("admin-api", "Admin.Api");
    public static readonly Service AdminWorker = new("admin-worker", "Admin.Worker");
    public static readonly Service MainApi = new("main-api", "Main.Api");
    public static readonly Service MainWorker = new("main-worker", "Main.Worker");

    public static readonly IReadOnlyList<Service> All = [AdminApi, AdminWorker, MainApi, MainWorker];
}

/// <summary>The installation that is backed up or restored: a server with systemd, a data directory of the AppHost, or containers.</summary>
public interface IPlatform
{
    /// <summary>The version of the programs, which a backup records.</summary>
    string Version { get; }

    /// <summary>The folder with the uploaded pictures; null if they are in a bucket.</summary>
    string? PictureFolder { get; }

    /// <summary>The file that exists while the databases have only a part of a backup. The APIs must not start then.</summary>
    string RestoreMarker { get; }

    /// <summary>The names of the connection strings of a team's own databases. The program of Main.Worker has them in its settings.</summary>
    IReadOnlyList<string> FurtherDatabases { get; }

    /// <summary>The words that an operator types before a command of Admin.Worker, for messages.</summary>
    string AdminCommand { get; }

    /// <summary>The command that brings pictures back from the backups, for messages.</summary>
    string RepairCommand { get; }

    /// <summary>Returns the program of a service with all its settings.</summary>
    Command GetProgram(Service service);

    /// <summary>Returns the <c>database purge</c> for the queues of the team's service that owns a database; null if none are known.</summary>
    Command? GetQueuePurge(SavedDatabase further) => null;

    /// <summary>Lets the services use the pictures that this process has written.</summary>
    Task HandOverPicturesAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    /// <summary>Starts those of the services that don't run, and waits until they reach their databases.</summary>
    Task StartAsync(IReadOnlyList<Service> services, CancellationToken cancellationToken);

    /// <summary>Stops all services. They can be started again.</summary>
    Task StopAsync(CancellationToken cancellationToken);
}
