namespace ProductPlatform.Server.Monitoring;

/// <summary>The lines of <c>status</c> about security fixes. They need no network request.</summary>
internal static class UpdateStatus
{
    private const string Package = "unattended-upgrades";
    private const string Timer = "apt-daily-upgrade.timer";

    /// <summary>.NET has a patch in most months, so an older build has probably missed two.</summary>
    private const int MaxDays = 60;

    /// <param name="built">Null if the release doesn't record it.</param>
    public static Finding DescribeBuild(DateOnly? built, string runtime, DateOnly today)
    {
        var days = today.DayNumber - built?.DayNumber;
        var age = days switch
        {
            null => "of an unknown date",
            <= 0 => "built today",
            1 => "built yesterday",
            _ => $"built {days} days ago",
        };
        var text = $"{age}, with .NET {runtime}";
        var upgrade = new Remedy("sudo productplatform upgrade <archive>").After(
            "For its security fixes, build an archive with the newest .NET 11 SDK"
        );
        return days <= MaxDays ? Finding.Ok("Programs", text) : Finding.Note("Programs", $"{text}.", upgrade);
    }

    public static async Task<Finding> DescribeSystemAsync(CancellationToken cancellationToken) =>
        await FindRemedyAsync(cancellationToken) is { } remedy
            ? Finding.Note("System", "Automatic updates are off.", remedy)
            : Finding.Ok("System", "automatic updates are on");

    private static async Task<Remedy?> FindRemedyAsync(CancellationToken cancellationToken)
    {
        if (!await Packages.IsInstalledAsync(Package, cancellationToken))
            return new($"sudo apt-get install --yes {Package}");
        if (await ReadAsync("Enable") is "0")
            return Remedy.Status.After("Remove APT::Periodic::Enable from the files in /etc/apt/apt.conf.d");
        if (await ReadAsync("Unattended-Upgrade") is "" or "0" || await ReadAsync("Update-Package-Lists") is "" or "0")
            return new($"sudo cp /usr/share/{Package}/20auto-upgrades /etc/apt/apt.conf.d/");
        return await Systemd.IsActiveAsync(Timer, cancellationToken) ? null : new($"sudo systemctl enable --now apt-daily.timer {Timer}");

        async Task<string> ReadAsync(string key) =>
            await Tool.Create("apt-config", "dump", "--format=%v", $"APT::Periodic::{key}").TryRunAsync(cancellationToken) ?? "";
    }
}
