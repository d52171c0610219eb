using System.Text.Json;

namespace ProductPlatform.Operations.Backups;

/// <summary>Compares the pictures in a folder with a backup. Only an upload may change a file, so any other change is damage.</summary>
public sealed class PictureDamage(Backup backup, string folder)
{
    private readonly Dictionary<string, string> _checksums = backup.ReadChecksums();

    /// <summary>The first dump is written before the backup reads any picture.</summary>
    private readonly DateTime _started = File.GetLastWriteTimeUtc(backup.GetPath(SavedDatabase.Main.File));

    /// <summary>Returns the names of the pictures that the latest backup has found damaged, and that still are.</summary>
    public static async Task<HashSet<string>> FindRemainingAsync(string backupFolder, string folder, CancellationToken cancellationToken)
    {
        try
        {
            return Backup.FindLatest(backupFolder) is { } latest && latest.ReadInventory()?.DamagedFiles is [_, ..] files
                ? await new PictureDamage(latest, folder).FindAsync(files, cancellationToken)
                : [];
        }
        catch (Exception exception) when (exception is IOException or JsonException)
        {
            // A damaged backup must not stop the report of other problems. The next backup compares the pictures again.
            return [];
        }
    }

    /// <summary>Returns the names of the pictures that have damage in one of these files.</summary>
    internal async Task<HashSet<string>> FindAsync(IEnumerable<string> files, CancellationToken cancellationToken)
    {
        HashSet<string> names = [];
        foreach (var file in files)
        {
            var path = Path.Combine(folder, file);
            if (File.Exists(path) && await IsDamagedAsync(file, await Backup.HashAsync(path, cancellationToken), cancellationToken))
                names.Add(Backup.GetPictureName(file));
        }

        return names;
    }

    /// <summary>Whether a file has changed without an upload, and the backup has its intact content.</summary>
    /// <param name="checksum">The checksum of the file in the folder.</param>
    internal async Task<bool> IsDamagedAsync(string file, string checksum, CancellationToken cancellationToken)
    {
        var saved = $"{Backup.Pictures}/{file}";
        return _checksums.TryGetValue(saved, out var recorded)
            && checksum != recorded
            && !WasUploadedAgain(file)
            && PictureFile.IsComplete(backup.GetPath(saved))
            && await Backup.HashAsync(backup.GetPath(saved), cancellationToken) == recorded;
    }

    /// <summary>An upload writes all files of a picture. Their bytes can differ if another version has converted it.</summary>
    private bool WasUploadedAgain(string file) =>
        PictureFile
            .ListRequired(Backup.GetPictureName(file))
            .Append(file)
            .Select(name => Path.Combine(folder, name))
            .All(path => File.GetLastWriteTimeUtc(path) >= _started && PictureFile.IsComplete(path));
}
