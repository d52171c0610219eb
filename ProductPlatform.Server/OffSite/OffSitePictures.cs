using System.Security.Cryptography;

namespace ProductPlatform.Server.OffSite;

/// <summary>Finds the pictures that a shop lacks in the off-site backups, the latest first.</summary>
internal static class OffSitePictures
{
    /// <summary>
    /// restic compares each file with each pattern, so it downloads all pictures of an off-site backup if more are wanted.
    /// </summary>
    private const int MaxPatterns = 200;

    private static readonly string EmptyChecksum = Convert.ToHexStringLower(SHA256.HashData([]));

    /// <summary>The command goes on after a failure, and names what is still missing.</summary>
    /// <param name="folder">The folder of the backups, which gets the downloads for a moment.</param>
    public static async Task SearchAsync(
        OffSiteRepository repository,
        PictureSearch search,
        string folder,
        CancellationToken cancellationToken
    )
    {
        if (search.Missing.Count == 0)
            return;

        try
        {
            foreach (var copy in Enumerable.Reverse(await repository.ListAsync(cancellationToken)).Where(copy => copy.Photos != 0))
            {
                if (search.Missing.Count > 0)
                    await TryTakeAsync(repository, copy, search, folder, cancellationToken);
            }
        }
        catch (OperationException exception)
        {
            Console.WriteLine($"  Warning: the copies were not searched for the missing photos. {exception.Message}");
        }
    }

    private static async Task TryTakeAsync(
        OffSiteRepository repository,
        OffSiteBackup copy,
        PictureSearch search,
        string folder,
        CancellationToken cancellationToken
    )
    {
        var part = new Backup(Path.Combine(folder, $"{BackupWriter.UnfinishedPrefix}pictures"));
        try
        {
            Disk.DeleteFolder(part.Folder);
            Disk.CreatePrivateFolder(part.Folder);
            await repository.DownloadPartsAsync(copy, [$"/{Backup.ChecksumFile}"], part.Folder, cancellationToken);
            var names = part.ReadChecksums()
                .Where(file => file.Key.StartsWith($"{Backup.Pictures}/", StringComparison.Ordinal) && file.Value != EmptyChecksum)
                .Select(file => Backup.GetPictureName(Path.GetFileName(file.Key)))
                .Intersect(search.Missing)
                .ToList();
            if (names is [])
                return;

            var takesAll = names.Count > MaxPatterns;
            BackupWriter.RequireSpace(folder, takesAll ? await repository.MeasureAsync(copy, cancellationToken) : 0);
            var patterns = takesAll ? [$"/{Backup.Pictures}"] : names.ConvertAll(name => $"/{Backup.Pictures}/{name}*");
            await repository.DownloadPartsAsync(copy, patterns, part.Folder, cancellationToken);
            await search.TakeFromAsync(part, $"the copy {copy.ShortId}", cancellationToken);
        }
        catch (ResticException exception) when (exception.Cause == ResticCause.Other)
        {
            // One damaged copy must not hide the earlier ones.
            Console.WriteLine($"  Warning: the copy {copy.ShortId} was not searched for the missing photos. {exception.Message}");
        }
        finally
        {
            Disk.DeleteFolder(part.Folder);
        }
    }
}
