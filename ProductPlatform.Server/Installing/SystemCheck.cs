using System.Runtime.InteropServices;

namespace ProductPlatform.Server.Installing;

/// <summary>Decides whether <c>install</c> accepts the operating system.</summary>
internal static class SystemCheck
{
    private const string Supported = "Debian 12 or 13, or Ubuntu 24.04 or 26.04";

    /// <summary>The versions of each system, the oldest first.</summary>
    private static readonly Dictionary<string, decimal[]> Versions = new() { ["debian"] = [12, 13], ["ubuntu"] = [24.04m, 26.04m] };

    /// <param name="release">The content of /etc/os-release.</param>
    /// <param name="hasInstallation">Whether the shop is on this server already. A refusal would then prevent its upgrades.</param>
    /// <returns>A warning; null for a supported system.</returns>
    /// <exception cref="OperationException">The system is refused.</exception>
    public static string? Run(string release, Architecture architecture, bool hasInstallation)
    {
        var system = new SettingsFile(release);
        var name = system["PRETTY_NAME"] ?? "an unknown system";
        var versions = architecture is Architecture.X64 or Architecture.Arm64 ? Versions.GetValueOrDefault(system["ID"] ?? "", []) : [];
        // The next Debian has no number until its release.
        var version = decimal.TryParse(system["VERSION_ID"], CultureInfo.InvariantCulture, out var number) ? number : decimal.MaxValue;
        if (versions.Contains(version))
            return null;

        return hasInstallation || (versions is [var oldest, ..] && version > oldest)
            ? $"This version of ProductPlatform is made for {Supported}. It hasn't been tried on {name}."
            : throw new OperationException(
                $"Nothing was changed. This is {name} on {architecture}. Use {Supported} on X64 or Arm64. "
                    + "For containers, see docs/deploy/images.md in the manual."
            );
    }
}
