namespace ProductPlatform.Server.Machine;

/// <summary>
/// Lets Linux move the connections that wait at a closing listener to another listener on the same port, instead of resetting them
/// (<c>tcp_migrate_req</c> in the kernel's Documentation/networking/ip-sysctl.rst). The setting affects all programs, so it is temporary.
/// </summary>
internal static class ConnectionMigration
{
    private const string Setting = "/proc/sys/net/ipv4/tcp_migrate_req";

    /// <summary>Runs <paramref name="work"/> with the setting on. If it can't be turned on, the work runs without it.</summary>
    public static async Task EnableDuringAsync(Func<Task> work)
    {
        var isChanged = Files.Read(Setting).Trim() is "0" && TrySet("1");
        try
        {
            await work();
        }
        finally
        {
            if (isChanged)
                TrySet("0");
        }
    }

    private static bool TrySet(string value)
    {
        try
        {
            File.WriteAllText(Setting, value);
            return true;
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            // In a container, the kernel's settings can be read-only.
            return false;
        }
    }
}
