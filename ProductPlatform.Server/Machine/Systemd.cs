namespace ProductPlatform.Server.Machine;

internal static class Systemd
{
    private const string DropIn = "productplatform.conf";

    public static Task RunAsync(IEnumerable<string> arguments, CancellationToken cancellationToken) =>
        Tool.Create("systemctl", arguments).RunAsync(cancellationToken);

    public static Task ReloadAsync(CancellationToken cancellationToken) => RunAsync(["daemon-reload"], cancellationToken);

    /// <summary>Returns a property of a unit, such as <c>ActiveState</c>.</summary>
    public static Task<string> ShowAsync(string unit, string property, CancellationToken cancellationToken) =>
        Tool.Create("systemctl", "show", "--value", $"--property={property}", unit).RunAsync(cancellationToken);

    public static async Task<bool> ExistsAsync(string unit, CancellationToken cancellationToken) =>
        await ShowAsync(unit, "LoadState", cancellationToken) != "not-found";

    public static async Task<bool> IsActiveAsync(string unit, CancellationToken cancellationToken) =>
        await ShowAsync(unit, "ActiveState", cancellationToken) == "active";

    /// <summary>Returns the Unix time at which the process of a unit has last started; null if it never has.</summary>
    public static async Task<long?> FindStartAsync(string unit, CancellationToken cancellationToken)
    {
        var show = Tool.Create("systemctl", "show", "--value", "--timestamp=unix", "--property=ExecMainStartTimestamp", unit);
        return await show.TryRunAsync(cancellationToken) is ['@', .. var seconds]
            ? long.Parse(seconds, CultureInfo.InvariantCulture)
            : null;
    }

    /// <summary>Returns the end of a unit's log, for an error message.</summary>
    public static async Task<string> ReadLogAsync(string unit, CancellationToken cancellationToken) =>
        Programs.GetEnd(await ReadJournalAsync(unit, cancellationToken));

    public static async Task<string> ReadJournalAsync(string unit, CancellationToken cancellationToken) =>
        await Tool.Create("journalctl", "--unit", unit, "--lines=200", "--output=cat", "--no-pager").TryRunAsync(cancellationToken) ?? "";

    public static async Task<string> ReadJournalAsync(string unit, DateTimeOffset since, CancellationToken cancellationToken) =>
        await Tool.Create("journalctl", "--unit", unit, $"--since=@{since.ToUnixTimeSeconds()}", "--output=cat", "--no-pager")
            .TryRunAsync(cancellationToken)
        ?? "";

    /// <summary>Adds settings to a unit of a package.</summary>
    public static void WriteDropIn(string unit, string text) => AtomicFile.Write($"{Paths.Units}/{unit}.d/{DropIn}", text);

    public static void DeleteDropIn(string unit) => Files.Delete($"{Paths.Units}/{unit}.d/{DropIn}");
}
