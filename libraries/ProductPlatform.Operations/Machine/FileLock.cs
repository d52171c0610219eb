namespace ProductPlatform.Operations.Machine;

/// <summary>A lock between the processes of a machine. The system releases it when its process ends, even if that is killed.</summary>
public sealed class FileLock : IDisposable
{
    private readonly FileStream _file;

    private FileLock(FileStream file) => _file = file;

    /// <summary>Locks a file. It creates the file, and its folder for the current user only, if they don't exist.</summary>
    /// <returns>Null if the lock is held.</returns>
    /// <exception cref="IOException">The file or its folder can't be created.</exception>
    /// <exception cref="UnauthorizedAccessException">The current user can't write there.</exception>
    public static FileLock? TryAcquire(string path)
    {
        Disk.CreatePrivateFolder(Path.GetDirectoryName(path)!);
        try
        {
            return new FileLock(new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None));
        }
        catch (IOException) when (File.Exists(path))
        {
            return null;
        }
    }

    public void Dispose() => _file.Dispose();
}
