namespace ProductPlatform.Server.Servers;

/// <summary>The log files of the RabbitMQ of this machine. systemd's journal doesn't have the reason for a failed start.</summary>
internal static class BrokerLog
{
    private const string Folder = "/var/log/rabbitmq";
    private const string BootFailure = "BOOT FAILED";
    private const int ReadBytes = 64 * 1024;

    /// <summary>While systemd repeats a failing start, the log changes more often than this.</summary>
    private static readonly TimeSpan MaxAge = TimeSpan.FromMinutes(2);

    /// <summary>The broker's user owns the folder, so a link in it could make root show any file.</summary>
    public static List<string> ListFiles() =>
        Directory.Exists(Folder) ? [.. Directory.GetFiles(Folder, "*.log").Where(file => Disk.FindLinkTarget(file) is null).Order()] : [];

    /// <summary>Returns a sentence about a recent failure of the start; null if the log has none.</summary>
    public static string? FindCause() =>
        ListFiles()
            .Where(file => TimeProvider.System.GetUtcNow() - File.GetLastWriteTimeUtc(file) < MaxAge)
            .Select(file => FindCause(ReadEnd(file), HasDamagedFlags()))
            .FirstOrDefault(cause => cause is not null);

    /// <param name="hasDamagedFlags">Whether the list of features can't be read. The log has the same error for an outdated one.</param>
    internal static string? FindCause(string log, bool hasDamagedFlags = false)
    {
        var start = log.LastIndexOf(BootFailure, StringComparison.Ordinal);
        var failure = start < 0 ? "" : log[(start + BootFailure.Length)..];
        // A later start has succeeded.
        if (failure is "" || failure.Contains("Server startup complete", StringComparison.Ordinal))
            return null;
        if (hasDamagedFlags)
            return "RabbitMQ doesn't start, because its files are damaged.";
        if (failure.Contains("feature_flag", StringComparison.Ordinal))
            return "RabbitMQ can't read the data of its previous version, as after an upgrade of the system.";

        // The lines of the node's log begin with the time, the level and a process, such as <0.234.0>.
        var reason = failure
            .Split('\n')
            .Select(line =>
                line.Contains("[error] <", StringComparison.Ordinal) ? line[(line.IndexOf('>', StringComparison.Ordinal) + 1)..] : line
            )
            .Select(line => line.Trim(' ', '=', '\r', '.'))
            .FirstOrDefault(line => line is not ("" or "Exception during startup:"));
        return reason is null ? null : $"RabbitMQ doesn't start: {reason}.";
    }

    /// <summary>The file has one Erlang list.</summary>
    private static bool HasDamagedFlags() =>
        Directory.Exists(LocalBroker.Data)
        && Directory
            .GetFiles(LocalBroker.Data, "*-feature_flags")
            .Any(file => Disk.FindLinkTarget(file) is null && ReadEnd(file).Trim() is not ['[', .., ']', '.']);

    private static string ReadEnd(string file)
    {
        using var stream = new FileStream(file, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        stream.Position = Math.Max(0, stream.Length - ReadBytes);
        using var reader = new StreamReader(stream);
        return reader.ReadToEnd();
    }
}
