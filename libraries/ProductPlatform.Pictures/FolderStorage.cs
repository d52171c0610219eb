namespace ProductPlatform.Pictures;

/// <summary>Stores pictures in a folder, which several processes can share.</summary>
internal sealed class FolderStorage(string folder) : IPictureStorage
{
    /// <summary>The room for all files of a very detailed photo.</summary>
    internal const int PhotoBytes = 4 * 1024 * 1024;

    private const int NoSpace = 28;
    private const int QuotaExceededOnLinux = 122;
    private const int QuotaExceededOnMac = 69;
    private const int DiskFullOnWindows = unchecked((int)0x80070070);

    private volatile bool _hasExisted;

    /// <summary>The folder if none is configured.</summary>
    internal static string DefaultFolder =>
        Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), "ProductPlatform", "pictures");

    public Task<Stream?> OpenAsync(string file, CancellationToken cancellationToken)
    {
        try
        {
            return Task.FromResult<Stream?>(
                new FileStream(
                    Path.Combine(folder, file),
                    new FileStreamOptions { Share = FileShare.Read | FileShare.Delete, Options = FileOptions.Asynchronous }
                )
            );
        }
        catch (Exception exception) when (exception is FileNotFoundException or DirectoryNotFoundException)
        {
            return Task.FromResult<Stream?>(null);
        }
    }

    public async Task SaveAsync(string file, byte[] content, CancellationToken cancellationToken)
    {
        Directory.CreateDirectory(folder);
        // Readers must never see a part of the file.
        var unfinished = Path.Combine(folder, $".{Guid.NewGuid():N}");
        try
        {
            await using (var stream = File.Create(unfinished))
            {
                await stream.WriteAsync(content, cancellationToken);
                // Otherwise, a power failure can leave an empty file with the final name.
                stream.Flush(flushToDisk: true);
            }

            File.Move(unfinished, Path.Combine(folder, file), overwrite: true);
        }
        finally
        {
            File.Delete(unfinished);
        }
    }

    public Task DeleteAsync(string file, CancellationToken cancellationToken)
    {
        if (Directory.Exists(folder))
            File.Delete(Path.Combine(folder, file));
        return Task.CompletedTask;
    }

    internal static bool IsFull(Exception exception) =>
        exception is IOException { HResult: NoSpace or QuotaExceededOnLinux or QuotaExceededOnMac or DiskFullOnWindows };

    /// <summary>Finds a full disk before an upload fails, also after a restart. Some network file systems report no sizes.</summary>
    /// <exception cref="IOException">The disk has no room for a photo.</exception>
    internal void CheckRoom()
    {
        // Windows has no such figures for network paths.
        if (!OperatingSystem.IsWindows() && _hasExisted && new DriveInfo(folder) is { TotalSize: > 0, AvailableFreeSpace: < PhotoBytes })
            throw new IOException("The disk has no room for another photo. Free some space, or enlarge it.", NoSpace);
    }

    /// <summary>The first upload creates the folder, so it may be missing until a check has found it.</summary>
    /// <exception cref="DirectoryNotFoundException">The folder has disappeared.</exception>
    internal void CheckFolder()
    {
        if (Directory.Exists(folder))
            _hasExisted = true;
        else if (_hasExisted)
            throw new DirectoryNotFoundException("The folder has disappeared. Mount its volume again, or restore it.");
    }
}
