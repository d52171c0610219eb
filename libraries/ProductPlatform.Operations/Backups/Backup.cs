using System.IO.Compression;
using System.Security.Cryptography;
using System.Text;

namespace ProductPlatform.Operations.Backups;

/// <summary>The folder of one backup. See docs/server/backup.md#the-files-of-a-backup.</summary>
public sealed record Backup(string Folder)
{
    public const string ChecksumFile = "SHA256SUMS";
    public const string Pictures = "pictures";
    internal const string VersionFile = "version";
    internal const string InventoryFile = "inventory.json";
    internal const string PictureList = "pictures.txt";

    private const string NameFormat = "yyyyMMdd'T'HHmmss'Z'";
    private const int ChecksumLength = 64;

    /// <summary>The time in the name; null for another name. Copies of a folder have another date of their own.</summary>
    public DateTimeOffset? Time =>
        DateTimeOffset.TryParseExact(
            Path.GetFileName(Folder),
            NameFormat,
            CultureInfo.InvariantCulture,
            DateTimeStyles.AssumeUniversal,
            out var time
        )
            ? time
            : null;

    /// <summary>The version of the programs whose data it has; null if it doesn't record that.</summary>
    public string? Version => File.Exists(GetPath(VersionFile)) ? File.ReadAllText(GetPath(VersionFile)).Trim() : null;

    /// <summary>Returns the place of the backup of a time.</summary>
    public static Backup Name(string folder, DateTimeOffset time) =>
        new(Path.Combine(folder, time.UtcDateTime.ToString(NameFormat, CultureInfo.InvariantCulture)));

    /// <summary>Returns the backups in a folder, the oldest first.</summary>
    public static List<Backup> List(string folder) =>
        Directory.Exists(folder)
            ?
            [
                .. Directory
                    .GetDirectories(folder)
                    .Select(path => new Backup(path))
                    .Where(backup => backup.Time is not null)
                    .OrderBy(backup => backup.Time),
            ]
            : [];

    /// <summary>Returns the latest backup in a folder that has its checksums; null if there is none.</summary>
    internal static Backup? FindLatest(string folder) => List(folder).FindLast(backup => File.Exists(backup.GetPath(ChecksumFile)));

    /// <summary>Returns a backup whose files are all complete and unchanged.</summary>
    /// <exception cref="OperationException">The folder is no backup, or it is damaged.</exception>
    public static async Task<Backup> OpenAsync(string folder, CancellationToken cancellationToken)
    {
        var backup = new Backup(Path.TrimEndingDirectorySeparator(Path.GetFullPath(folder)));
        if (!File.Exists(backup.GetPath(ChecksumFile)))
        {
            throw new OperationException(
                List(backup.Folder) is [.., var latest]
                    ? $"{backup.Folder} contains several backups. Name one, such as the latest: {latest.Folder}"
                    : $"{backup.Folder} is not a backup. Name a folder that has the file {ChecksumFile}."
            );
        }

        return await backup.FindDamageAsync(cancellationToken) is { } damage
            ? throw new OperationException($"The backup {backup.Folder} is damaged: {damage}. Copy it again, or use another one.")
            : backup;
    }

    public string GetPath(string file) => Path.Combine(Folder, file);

    public List<SavedDatabase> ListDatabases()
    {
        var folder = new DirectoryInfo(GetPath(SavedDatabase.Folder));
        var dumps = folder.Exists ? folder.GetFiles($"*{SavedDatabase.Extension}") : [];
        // macOS adds hidden files to the folders that it copies.
        return SavedDatabase.Combine(dumps.Where(dump => dump.Name[0] != '.').Select(dump => dump.Name[..^SavedDatabase.Extension.Length]));
    }

    /// <summary>Returns what the shop had at the time of the backup; null if it doesn't record that.</summary>
    public Inventory? ReadInventory() =>
        File.Exists(GetPath(InventoryFile)) ? Inventory.Parse(File.ReadAllText(GetPath(InventoryFile))) : null;

    /// <summary>Returns the name of the picture to which a file belongs. The names of its smaller files have a hyphen.</summary>
    public static string GetPictureName(string file) => file.Split('-', '.')[0];

    /// <summary>Returns the pictures whose large and small files are complete.</summary>
    public HashSet<string> ListPictureNames()
    {
        var names = ListPictures().Select(file => GetPictureName(file.Name)).Distinct();
        return [.. names.Where(name => PictureFile.ListRequired(name).All(file => PictureFile.IsComplete(GetPath($"{Pictures}/{file}"))))];
    }

    /// <summary>Returns the inventory with only those missing pictures that this backup lacks too; null if it has no inventory.</summary>
    public Inventory? ReadContent()
    {
        if (ReadInventory() is not { } inventory)
            return null;

        var saved = inventory.Missing is [] ? [] : ListPictureNames();
        return inventory with { Missing = [.. inventory.Missing.Where(picture => !saved.Contains(picture.Name))] };
    }

    /// <summary>False if a database was already lost when it was saved, or the beginning of its dump can't be read.</summary>
    public bool HasTables() => SavedDatabase.OfPlatform.All(dump => HasTable(GetPath(dump.File)));

    /// <summary>Returns the checksum of each file, by its path in the backup.</summary>
    public Dictionary<string, string> ReadChecksums()
    {
        Dictionary<string, string> checksums = [];
        foreach (var line in File.ReadLines(GetPath(ChecksumFile)).Where(line => line.Length > ChecksumLength + 2))
            checksums[line[(ChecksumLength + 2)..]] = line[..ChecksumLength];
        return checksums;
    }

    internal FileInfo[] ListPictures() => Directory.Exists(GetPath(Pictures)) ? new DirectoryInfo(GetPath(Pictures)).GetFiles() : [];

    /// <summary>Returns the lines of <see cref="PictureList"/>. In backups without checksums of pictures, they show missing files.</summary>
    internal IEnumerable<string> DescribePictures() =>
        ListPictures().Select(file => $"{file.Length} {file.Name}").Order(StringComparer.Ordinal);

    internal static async Task<string> HashAsync(string file, CancellationToken cancellationToken)
    {
        await using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.Read | FileShare.Delete);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellationToken));
    }

    /// <summary>Returns null if all files are complete and unchanged.</summary>
    public async Task<string?> FindDamageAsync(CancellationToken cancellationToken)
    {
        var checksums = ReadChecksums();
        var dumps = ListDatabases().ConvertAll(database => database.File);
        foreach (var file in dumps.Union(checksums.Keys))
        {
            if (!File.Exists(GetPath(file)))
                return $"{file} is missing";
            if (await HashAsync(GetPath(file), cancellationToken) != checksums.GetValueOrDefault(file))
                return $"the checksum of {file} differs";
        }

        foreach (var file in dumps)
        {
            if (!await IsCompleteAsync(GetPath(file), cancellationToken))
                return $"the end of {file} is missing";
        }

        var listed = File.Exists(GetPath(PictureList)) ? await File.ReadAllLinesAsync(GetPath(PictureList), cancellationToken) : [];
        return listed.Except(DescribePictures()).FirstOrDefault() is { } line
            ? $"the picture {line.Split(' ')[^1]} is missing or cut off"
            : null;
    }

    private static bool HasTable(string dump)
    {
        try
        {
            using var reader = new StreamReader(new GZipStream(File.OpenRead(dump), CompressionMode.Decompress), Encoding.Latin1);
            while (reader.ReadLine() is { } line)
            {
                if (line.StartsWith("CREATE TABLE", StringComparison.Ordinal))
                    return true;
            }

            return false;
        }
        catch (Exception exception) when (exception is InvalidDataException or IOException)
        {
            return false;
        }
    }

    private static async Task<bool> IsCompleteAsync(string dump, CancellationToken cancellationToken)
    {
        using var reader = new StreamReader(new GZipStream(File.OpenRead(dump), CompressionMode.Decompress), Encoding.Latin1);
        var last = "";
        try
        {
            while (await reader.ReadLineAsync(cancellationToken) is { } line)
                last = line;
        }
        catch (InvalidDataException)
        {
            return false;
        }

        return last.StartsWith("-- Dump completed", StringComparison.Ordinal);
    }
}
