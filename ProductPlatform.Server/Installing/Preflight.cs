using System.Runtime.InteropServices;
using ProductPlatform.Server.Servers;

namespace ProductPlatform.Server.Installing;

/// <summary>The checks of <c>install</c>. They change nothing, and report all problems at once.</summary>
internal static class Preflight
{
    /// <summary>A server that is sold with 2 GB reports less, because the kernel takes a part.</summary>
    private const long RequiredMemory = 1700 * Disk.Mebibyte;
    private const long RequiredSpace = 3072 * Disk.Mebibyte;
    private const long RequiredSpaceToRepeat = 1024 * Disk.Mebibyte;

    /// <summary>Returns the site with its ports and its further names.</summary>
    /// <exception cref="OperationException">The message lists what to correct.</exception>
    public static async Task<Site> RunAsync(Site site, bool skipsDns, CancellationToken cancellationToken)
    {
        Progress.Step("Checking the system, memory, disk, ports and DNS");
        var hasInstallation = Site.Find() is not null;
        if (SystemCheck.Run(Files.Read("/etc/os-release"), RuntimeInformation.OSArchitecture, hasInstallation) is { } warning)
            Console.WriteLine($"  Warning: {warning}");
        // The other checks need systemd.
        if (FindSupervisorProblem() is { } problem)
            throw new OperationException($"Nothing was changed. {problem}");

        site = site with { Ports = await ServicePorts.ChooseAsync(site, cancellationToken) };
        var settings = InitialSettings.Apply(SettingsFile.Read(), site);
        var hasCaddy = site.WebServer == WebServer.Caddy;
        List<string?> problems =
        [
            FindMemoryProblem(Files.Read("/proc/meminfo")),
            FindDiskProblem(),
            hasCaddy ? await FindPortProblemAsync(cancellationToken) : null,
            hasCaddy ? await Caddy.FindProblemAsync(site, cancellationToken) : null,
            await FirewallCheck.FindProblemAsync(cancellationToken),
            LocalDatabase.IsManaged(settings) ? await LocalDatabase.FindProblemAsync(cancellationToken) : null,
            LocalBroker.IsManaged(settings) ? await LocalBroker.FindProblemAsync(cancellationToken) : null,
        ];
        if (!skipsDns)
            problems.AddRange(await FindDnsProblemsAsync(site, cancellationToken));

        if (problems.OfType<string>().ToList() is [_, ..] found)
        {
            throw new OperationException(
                $"Nothing was changed. Correct this, and repeat the command:{string.Concat(found.Select(line => $"\n- {line}"))}"
            );
        }

        return await Aliases.ChooseAsync(site, Site.Find(), skipsDns, cancellationToken);
    }

    /// <param name="information">The content of /proc/meminfo, which begins with the total in KiB.</param>
    internal static string? FindMemoryProblem(string information) =>
        long.Parse(information.Split(' ', StringSplitOptions.RemoveEmptyEntries)[1], CultureInfo.InvariantCulture) * 1024 is var total
        && total < RequiredMemory
            ? $"This server has {total / Disk.Mebibyte} MiB of memory. Use one with 2 GB or more."
            : null;

    private static async Task<List<string>> FindDnsProblemsAsync(Site site, CancellationToken cancellationToken)
    {
        var published = await SiteChange.FindPublishedAsync(cancellationToken);
        List<string> problems = [];
        foreach (var host in site.Hosts)
        {
            if (await DnsCheck.FindProblemAsync(host, site, cancellationToken) is not { } problem)
                continue;

            // A name that the shop already has can be behind a CDN. A refusal wouldn't change it, and would prevent the upgrade.
            if (published?.Hosts.Contains(host) == true)
                Console.WriteLine($"  Warning: {problem}");
            else
                problems.Add(problem);
        }

        return problems;
    }

    private static string? FindSupervisorProblem() =>
        Directory.Exists("/run/systemd/system")
            ? null
            : "systemd doesn't run here. Use a server or a virtual machine instead of a container.";

    private static string? FindDiskProblem()
    {
        var required = Site.Find() is null ? RequiredSpace : RequiredSpaceToRepeat;
        var (path, free) = ((string[])["/usr/local", "/var/lib"])
            .Select(path => (path, Disk.Find(path).AvailableFreeSpace))
            .MinBy(disk => disk.AvailableFreeSpace);
        return free < required
            ? $"The disk of {path} has {free / Disk.Mebibyte} MiB free. Make room for {required / Disk.Mebibyte} MiB."
            : null;
    }

    private static async Task<string?> FindPortProblemAsync(CancellationToken cancellationToken)
    {
        var hasCaddy = await Systemd.IsActiveAsync(Caddy.Unit, cancellationToken);
        foreach (var port in (int[])[80, 443])
        {
            var program = await Listeners.FindProgramAsync(port, cancellationToken);
            if (program is null || (hasCaddy && program is "caddy" or Listeners.UnknownProgram))
                continue;

            return program switch
            {
                "nginx" => $"nginx uses port {port}. To keep it, add --web-server nginx.",
                "apache2" => $"Apache uses port {port}. To keep it, add --web-server apache.",
                _ =>
                    $"Caddy needs port {port}, which {program} uses. Stop it, or add --web-server nginx and adapt the printed configuration.",
            };
        }

        return null;
    }
}
