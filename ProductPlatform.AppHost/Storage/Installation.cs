using System.Text.Json;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Hosting;

namespace ProductPlatform.AppHost.Storage;

/// <summary>The values of the setting <c>Servers</c>, apart from <c>auto</c>.</summary>
internal enum ServerKind
{
    Containers,
    Native,
    External,
}

/// <summary>The names of the volumes in which the servers in containers keep their data.</summary>
internal sealed record VolumeNames(string Database, string Broker)
{
    public override string ToString() => $"{Database} and {Broker}";
}

/// <summary>What a data directory records about its data, so that a start notices when a part of it is missing.</summary>
internal sealed record Installation
{
    public const string FileName = "installation.json";

    /// <summary>The file that exists while the databases have only a part of a backup.</summary>
    public const string RestoreMarker = "restore-unfinished";

    /// <summary>The entries by which a folder without a record shows that it was used with containers, or with any servers.</summary>
    private const string ContainerMarker = "containers";
    private static readonly string[] OtherTraces = ["pictures", "commands", "hidden-products-need-token"];

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingNull,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
        Converters = { new JsonStringEnumConverter<ServerKind>(JsonNamingPolicy.CamelCase, allowIntegerValues: false) },
    };

    [JsonIgnore]
    public string Folder { get; private init; } = "";

    /// <summary>Whether no platform has used the folder yet.</summary>
    [JsonIgnore]
    public bool IsNew { get; private init; }

    /// <summary>Whether the data is in volumes, or the folder was used and shows no other place for its data.</summary>
    [JsonIgnore]
    public bool MayHaveVolumes => Servers == ServerKind.Containers || (Servers is null && !IsNew);

    /// <summary>Production if it has ever used the data, otherwise the environment that created it; null if that is unknown.</summary>
    public string? Environment { get; init; }

    /// <summary>The servers that hold the data, and that <c>auto</c> selects.</summary>
    public ServerKind? Servers { get; init; }

    /// <summary>The subfolders of the native servers.</summary>
    public string[]? Folders { get; init; }

    public VolumeNames? Volumes { get; init; }

    /// <summary>Reads the record of a folder. Without a record, it returns what the content of the folder shows.</summary>
    /// <exception cref="DistributedApplicationException">The record can't be read.</exception>
    public static Installation Read(string folder)
    {
        var file = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(file) ? Parse(File.ReadAllText(file)) with { Folder = folder } : Infer(folder);
        }
        catch (Exception exception) when (exception is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new DistributedApplicationException(
                $"{file} cannot be read: {exception.Message} Correct or restore the file, or set DataDirectory to another folder.",
                exception
            );
        }
    }

    /// <summary>Returns the names of the subfolders with the files of a native database server.</summary>
    public static string[] FindDatabaseFolders(string folder) =>
        Directory.Exists(folder) ? [.. new DirectoryInfo(folder).EnumerateDirectories("mysql-*").Select(found => found.Name)] : [];

    /// <summary>Writes the record for a start in this environment with these servers.</summary>
    public void Save(IHostEnvironment environment, ServerKind servers)
    {
        var record = this with
        {
            Environment =
                environment.IsProduction() ? Environments.Production
                : IsNew ? environment.EnvironmentName
                : Environment,
            // A start with other servers than the recorded ones doesn't change where the next start looks for the data.
            Servers = Servers is null or ServerKind.External ? servers : Servers,
        };

        Disk.CreatePrivateFolder(Folder);
        AtomicFile.Write(Path.Combine(Folder, FileName), JsonSerializer.Serialize(record, Format));
    }

    private static Installation Parse(string json) =>
        JsonSerializer.Deserialize<Installation>(json, Format) ?? throw new JsonException("It contains no object.");

    private static Installation Infer(string folder)
    {
        ServerKind? servers =
            FindDatabaseFolders(folder).Length > 0 ? ServerKind.Native
            : File.Exists(Path.Combine(folder, ContainerMarker)) ? ServerKind.Containers
            : null;
        return new Installation
        {
            Folder = folder,
            Servers = servers,
            IsNew = servers is null && !OtherTraces.Any(name => Path.Exists(Path.Combine(folder, name))),
        };
    }
}
