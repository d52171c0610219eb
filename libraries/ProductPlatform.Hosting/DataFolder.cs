namespace ProductPlatform.Hosting;

/// <summary>A data directory. Only one run can use it at a time. The lock ends when it is disposed or its process ends.</summary>
internal sealed class DataFolder : IDisposable
{
    private const int MaxConcurrentRuns = 9;

    private readonly FileLock _lock;

    private DataFolder(string path, FileLock held) => (Path, _lock) = (path, held);

    public string Path { get; }

    /// <summary>Locks a directory, which is created if it doesn't exist.</summary>
    /// <exception cref="DistributedApplicationException">Another run uses the directory.</exception>
    public static DataFolder Acquire(string path) =>
        TryAcquire(path)
        ?? throw new DistributedApplicationException(
            $"The data directory {path} is in use by another run. Stop that run, or set DataDirectory to another folder."
        );

    /// <summary>Locks a directory or, if another run uses that, the first free numbered folder in it.</summary>
    /// <exception cref="DistributedApplicationException">Other runs use all of them.</exception>
    public static DataFolder AcquireFirstFree(string path) =>
        Enumerable
            .Range(1, MaxConcurrentRuns)
            .Select(number => TryAcquire(number == 1 ? path : System.IO.Path.Combine(path, $"{number}")))
            .FirstOrDefault(folder => folder is not null)
        ?? throw new DistributedApplicationException(
            $"{path} and its numbered folders are all in use by other runs. Stop one, or set DataDirectory to another folder."
        );

    private static DataFolder? TryAcquire(string path)
    {
        try
        {
            return FileLock.TryAcquire(System.IO.Path.Combine(path, "lock")) is { } held ? new DataFolder(path, held) : null;
        }
        catch (UnauthorizedAccessException)
        {
            throw new DistributedApplicationException(
                $"The data directory {path} is not writable for this user. Set DataDirectory to another folder."
            );
        }
        catch (IOException exception)
        {
            throw new DistributedApplicationException($"The data directory {path} cannot be used: {exception.Message}", exception);
        }
    }

    /// <summary>Creates a subdirectory that only the current user can access.</summary>
    public string CreateSubfolder(string name)
    {
        var path = System.IO.Path.Combine(Path, name);
        Disk.CreatePrivateFolder(path);
        return path;
    }

    public void Dispose() => _lock.Dispose();
}
