namespace ProductPlatform.Server.Machine;

/// <summary>Lets one command at a time change the installation.</summary>
internal static class OperationLock
{
    public static async Task<FileLock> AcquireAsync(CancellationToken cancellationToken)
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

    private static FileLock? TryAcquire() => FileLock.TryAcquire($"{Paths.Runtime}/lock");
}
