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

    /// <summary>Returns the end of a unit's log, for an error message.</summary>
    public static async Task<string> ReadLogAsync(string unit, CancellationToken cancellationToken) =>
        Programs.GetEnd(
            await Tool.Create("journalctl", "--unit", unit, "--lines=200", "--output=cat", "--no-pager").TryRunAsync(cancellationToken)
                ?? ""
        );

    /// <summary>Adds settings to a unit of a package.</summary>
    public static void WriteDropIn(string unit, string text) => AtomicFile.Write($"{Paths.Units}/{unit}.d/{DropIn}", text);

    public static void DeleteDropIn(string unit) => Files.Delete($"{Paths.Units}/{unit}.d/{DropIn}");
}
