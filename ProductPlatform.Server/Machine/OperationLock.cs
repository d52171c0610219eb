namespace ProductPlatform.Server.Machine;

/// <summary>Lets one command at a time change the installation. The system releases the lock of a killed process.</summary>
internal static class OperationLock
{
    public static async Task<FileStream> AcquireAsync(CancellationToken cancellationToken)
    {
        var held = TryAcquire();
        if (held is null)
            Console.WriteLine("Waiting for another command of productplatform, such as the nightly backup");
        while (held is null)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
            held = TryAcquire();
        }

        return held;
    }

    public static bool IsHeld()
    {
        using var held = TryAcquire();
        return held is null;
    }

    private static FileStream? TryAcquire()
    {
        const string path = $"{Paths.Runtime}/lock";
        Disk.CreatePrivateFolder(Paths.Runtime);
        try
        {
            return new FileStream(path, FileMode.OpenOrCreate, FileAccess.ReadWrite, FileShare.None);
        }
        catch (IOException) when (File.Exists(path))
        {
            return null;
        }
    }
}
