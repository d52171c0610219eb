namespace ProductPlatform.Operations.Backups;

/// <summary>Notices that pictures are gone, for example with a volume that isn't mounted, while earlier backups still have them.</summary>
public static class PictureLoss
{
    /// <param name="backup">The new backup. It stays, because it has the databases.</param>
    /// <exception cref="OperationException">Pictures are missing. The earlier backups must not expire.</exception>
    public static async Task CheckAsync(IPlatform platform, Backup backup, CancellationToken cancellationToken)
    {
        var saved = Count(backup);
        if (
            platform.PictureFolder is null
            || Backup.List(Path.GetDirectoryName(backup.Folder)!).FindLast(earlier => Count(earlier) > saved) is not { } fuller
        )
        {
            return;
        }

        // The worker also deletes unused pictures, together with their rows. The folder is read last, because an upload adds its row last.
        var expected = (await platform.CountRowsAsync(Service.AdminWorker, cancellationToken)).GetValueOrDefault("pictures");
        var folder = new DirectoryInfo(platform.PictureFolder);
        if (expected > Count(folder.Exists ? folder.GetFiles() : []))
        {
            throw new OperationException(
                $"The databases are saved, but pictures are missing or empty in {folder.FullName}. Copy them from {fuller.Folder}."
            );
        }
    }

    private static int Count(Backup backup) => Count(backup.ListPictures());

    /// <summary>Each picture has one large file. The names of its smaller ones have a hyphen.</summary>
    private static int Count(FileInfo[] files) =>
        files.Count(file => file is { Length: > 0, Extension: ".webp" } && !file.Name.Contains('-', StringComparison.Ordinal));
}
