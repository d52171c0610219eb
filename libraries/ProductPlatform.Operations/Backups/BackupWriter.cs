using System.IO.Compression;
using System.Text;
using System.Text.Json;

namespace ProductPlatform.Operations.Backups;

/// <summary>Creates a backup while the services run. It gets its name only after it was read again and verified.</summary>
/// <param name="folder">The folder that has all backups.</param>
/// <param name="output">Receives warnings.</param>
public sealed class BackupWriter(IPlatform platform, string folder, TextWriter output, TimeProvider time)
{
    /// <summary>A folder whose name begins with this is deleted when it is 12 hours old.</summary>
    public const string UnfinishedPrefix = ".unfinished-";

    /// <summary>The space that a backup leaves to the database and the broker, which stop when the disk is full.</summary>
    private const long ReservedBytes = 200 * Disk.Mebibyte;

    /// <param name="secrets">Further files, such as settings, by their paths in the backup.</param>
    /// <exception cref="OperationException">There is no new backup. The earlier ones are unchanged.</exception>
    public async Task<Backup> CreateAsync(IReadOnlyDictionary<string, byte[]> secrets, CancellationToken cancellationToken)
    {
        if (File.Exists(platform.RestoreMarker))
            throw new OperationException("A restore was interrupted, so the data is incomplete. Repeat the restore.");

        var draft = new Backup(Path.Combine(folder, $"{UnfinishedPrefix}{Guid.NewGuid():n}"));
        try
        {
            Disk.CreatePrivateFolder(folder);
            DeleteAbandoned();
            RequireSpace(folder, 0);
            Disk.CreatePrivateFolder(draft.Folder);
            await WriteAsync(draft, secrets, cancellationToken);
            await Backup.OpenAsync(draft.Folder, cancellationToken);
            return await NameAsync(draft, cancellationToken);
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            throw new OperationException($"The backup cannot be written to {folder}: {exception.Message}", exception);
        }
        finally
        {
            Disk.DeleteFolder(draft.Folder);
        }
    }

    private async Task WriteAsync(Backup draft, IReadOnlyDictionary<string, byte[]> secrets, CancellationToken cancellationToken)
    {
        var latest = Backup.FindLatest(folder);
        Dictionary<string, string> checksums = [];
        // Admin is last. The others refer to its products and users, so its dump contains all of them, and no copy is ahead of it. A restore
        // corrects the differences between the dumps.
        foreach (var database in SavedDatabase.List(platform).OrderBy(database => database == SavedDatabase.Admin))
        {
            var file = database.File;
            RequireSpace(folder, latest is not null && new FileInfo(latest.GetPath(file)) is { Exists: true } earlier ? earlier.Length : 0);
            Directory.CreateDirectory(Path.GetDirectoryName(draft.GetPath(file))!);
            await Disk.WriteAsync(draft.GetPath(file), stream => DumpAsync(database, stream, cancellationToken));
            checksums[file] = await Backup.HashAsync(draft.GetPath(file), cancellationToken);
        }

        var inventory = await Inventory.TryTakeAsync(platform, cancellationToken);
        // Copy the pictures last, so that the backup has those of all products in it.
        var damaged = await CopyPicturesAsync(draft, latest, checksums, cancellationToken);

        Dictionary<string, byte[]> further = new(secrets) { [Backup.VersionFile] = Encoding.UTF8.GetBytes($"{platform.Version}\n") };
        if (inventory is not null)
        {
            inventory = inventory with { DamagedFiles = damaged };
            further[Backup.InventoryFile] = JsonSerializer.SerializeToUtf8Bytes(inventory, JsonSerializerOptions.Web);
        }

        foreach (var (file, content) in further)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(draft.GetPath(file))!);
            await Disk.WriteAsync(draft.GetPath(file), stream => stream.WriteAsync(content, cancellationToken).AsTask());
            checksums[file] = await Backup.HashAsync(draft.GetPath(file), cancellationToken);
        }

        if (draft.ListPictures() is [_, ..])
            await WriteLinesAsync(draft.GetPath(Backup.PictureList), draft.DescribePictures());
        await WriteLinesAsync(draft.GetPath(Backup.ChecksumFile), checksums.Select(file => $"{file.Value}  {file.Key}"));
    }

    private async Task DumpAsync(SavedDatabase database, Stream file, CancellationToken cancellationToken)
    {
        await using var compressed = new GZipStream(file, CompressionLevel.Optimal, leaveOpen: true);
        await database
            .GetCommand(platform, "dump")
            .WithStandardOutputPipe(PipeTarget.ToStream(compressed, autoFlush: false))
            .RunAsync(cancellationToken, warnings: output);
    }

    /// <summary>Adds the pictures and their checksums. For a damaged file, it adds the intact one of the latest backup.</summary>
    /// <returns>The names of the damaged files.</returns>
    private async Task<List<string>> CopyPicturesAsync(
        Backup draft,
        Backup? latest,
        Dictionary<string, string> checksums,
        CancellationToken cancellationToken
    )
    {
        if (platform.PictureFolder is not { } pictures)
        {
            await output.WriteLineAsync(
                "The backup has no pictures, because they are in a bucket, or Pictures__Folder isn't set. Turn on a bucket's versioning.",
                CancellationToken.None
            );
            return [];
        }

        var damage = latest is null ? null : new PictureDamage(latest, pictures);
        List<string> damaged = [];
        foreach (var picture in FindPictures(pictures))
        {
            var file = $"{Backup.Pictures}/{picture.Name}";
            var target = draft.GetPath(file);
            var earlier = latest?.GetPath(file);
            Directory.CreateDirectory(draft.GetPath(Backup.Pictures));
            if (await CopyPictureAsync(picture, target, earlier, cancellationToken) is not { } checksum)
                continue;

            if (damage is not null && await damage.IsDamagedAsync(picture.Name, checksum, cancellationToken))
            {
                damaged.Add(picture.Name);
                File.Delete(target);
                await Disk.LinkOrCopyAsync(earlier!, target, cancellationToken);
                checksum = await Backup.HashAsync(target, cancellationToken);
            }

            checksums[file] = checksum;
        }

        return damaged;
    }

    private static IEnumerable<FileInfo> FindPictures(string pictures)
    {
        // The folder is missing before the first upload. Unfinished uploads begin with a dot. A link could lead to a file that only the
        // user of the backup may read.
        return Directory.Exists(pictures)
            ? new DirectoryInfo(pictures).GetFiles().Where(file => !file.Name.StartsWith('.') && file.LinkTarget is null)
            : [];
    }

    /// <summary>Links an intact copy in the latest backup, which needs no space, or copies the picture.</summary>
    /// <returns>The checksum; null if the worker has just deleted the picture as unused.</returns>
    private async Task<string?> CopyPictureAsync(FileInfo picture, string target, string? earlier, CancellationToken cancellationToken)
    {
        try
        {
            if (File.Exists(earlier))
            {
                var checksum = await Backup.HashAsync(picture.FullName, cancellationToken);
                if (checksum == await Backup.HashAsync(earlier, cancellationToken) && Disk.TryLink(earlier, target))
                    return checksum;
            }

            RequireSpace(folder, picture.Length);
            await Disk.CopyAsync(picture.FullName, target, cancellationToken);
            return await Backup.HashAsync(target, cancellationToken);
        }
        catch (FileNotFoundException) when (!File.Exists(picture.FullName))
        {
            return null;
        }
    }

    /// <exception cref="OperationException">The disk of the folder has no room for these bytes.</exception>
    public static void RequireSpace(string folder, long bytes)
    {
        var free = Disk.Find(folder).AvailableFreeSpace;
        if (free < bytes + ReservedBytes)
        {
            throw new OperationException(
                $"The disk of {folder} is too full for a backup: {free / Disk.Mebibyte} MiB are free. Make room on it."
            );
        }
    }

    private async Task<Backup> NameAsync(Backup draft, CancellationToken cancellationToken)
    {
        while (true)
        {
            var backup = Backup.Name(folder, time.GetUtcNow());
            if (!Path.Exists(backup.Folder))
            {
                Directory.Move(draft.Folder, backup.Folder);
                return backup;
            }

            // Another backup has ended in the same second.
            await Task.Delay(TimeSpan.FromSeconds(1), time, cancellationToken);
        }
    }

    /// <summary>Deletes what killed runs have left. A recent folder can belong to a backup that still runs.</summary>
    private void DeleteAbandoned()
    {
        var oldest = time.GetUtcNow().AddHours(-12);
        foreach (
            var draft in new DirectoryInfo(folder).GetDirectories($"{UnfinishedPrefix}*").Where(draft => draft.LastWriteTimeUtc < oldest)
        )
        {
            draft.Delete(recursive: true);
        }
    }

    /// <summary>Writes Unix line ends on all systems, for sha256sum.</summary>
    private static Task WriteLinesAsync(string path, IEnumerable<string> lines) =>
        Disk.WriteAsync(path, stream =>
            stream.WriteAsync(Encoding.UTF8.GetBytes(string.Concat(lines.Select(line => line + '\n')))).AsTask()
        );
}
