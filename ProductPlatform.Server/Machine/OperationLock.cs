namespace ProductPlatform.Server.Machine;

/// <summary>Lets one command at a time change the installation.</summary>
internal static class OperationLock
{
    /// <summary>Has the process ID and the name of the command that has last taken the lock.</summary>
    private const string HolderFile = $"{Paths.Runtime}/lock-holder";

    /// <param name="command">The name of the command, which a waiting one shows.</param>
    public static async Task<FileLock> AcquireAsync(string command, CancellationToken cancellationToken)
    {
        var held = TryAcquire();
        if (held is null)
            Console.WriteLine($"Waiting for {DescribeHolder()}");
        while (held is null)
        {
            await Task.Delay(TimeSpan.FromSeconds(1), cancellationToken);
            held = TryAcquire();
        }

        AtomicFile.Write(HolderFile, $"{Environment.ProcessId} {command}");
        return held;
    }

    public static bool IsHeld()
    {
        using var held = TryAcquire();
        return held is null;
    }

    private static string DescribeHolder() =>
        Files.Read(HolderFile).Split(' ') is [var process, var command] && Directory.Exists($"/proc/{process}")
            ? $"'productplatform {command}', which still runs as process {process}"
            : "another command of productplatform";

    private static FileLock? TryAcquire() => FileLock.TryAcquire($"{Paths.Runtime}/lock");
}
