namespace ProductPlatform.Operations.Backups;

/// <summary>A database in a backup. The command <c>database</c> of a worker reads and replaces it.</summary>
/// <param name="Name">The name of its connection string.</param>
/// <param name="File">The path of its dump in a backup.</param>
public sealed record SavedDatabase(string Name, string File, Service Worker)
{
    internal const string Folder = "databases";
    internal const string Extension = ".sql.gz";

    public static readonly SavedDatabase Main = new("maindb", $"main{Extension}", Service.MainWorker);
    public static readonly SavedDatabase Admin = new("admindb", $"admin{Extension}", Service.AdminWorker);

    public static readonly IReadOnlyList<SavedDatabase> OfPlatform = [Main, Admin];

    /// <summary>The name of the service to which it belongs by convention: <c>ranking</c> for <c>rankingdb</c>.</summary>
    public string Owner => Name.EndsWith("db", StringComparison.Ordinal) ? Name[..^2] : Name;

    /// <summary>Returns all databases of an installation, in the order in which they are loaded and committed.</summary>
    public static List<SavedDatabase> List(IPlatform platform) => Combine(platform.FurtherDatabases);

    /// <summary>Returns the further databases among the names of connection strings. Their names end with <c>db</c>.</summary>
    public static List<string> FindFurther(IEnumerable<string> connections) =>
        [
            .. connections
                .Select(name => name.ToLowerInvariant())
                .Where(name => name.EndsWith("db", StringComparison.Ordinal))
                .Except(OfPlatform.Select(database => database.Name)),
        ];

    internal static List<SavedDatabase> Combine(IEnumerable<string> further) =>
        [
            .. OfPlatform,
            .. further
                .Order(StringComparer.Ordinal)
                .Select(name => new SavedDatabase(name, $"{Folder}/{name}{Extension}", Service.MainWorker)),
        ];

    /// <summary>Returns a subcommand of <c>database</c> for this database.</summary>
    public Command GetCommand(IPlatform platform, params string[] arguments) =>
        platform
            .GetProgram(Worker)
            .WithArguments(["database", .. arguments, .. OfPlatform.Contains(this) ? [] : (string[])["--connection", Name]]);

    /// <summary>Runs a subcommand of <c>database</c> that prints <c>true</c> or <c>false</c>.</summary>
    public async Task<bool> AskAsync(IPlatform platform, string question, CancellationToken cancellationToken) =>
        await GetCommand(platform, question).RunAsync(cancellationToken) == "true";
}
