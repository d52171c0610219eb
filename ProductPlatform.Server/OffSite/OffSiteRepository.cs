using System.Text.Json;

namespace ProductPlatform.Server.OffSite;

/// <summary>
/// The restic repository with the off-site backups. Reading takes no lock, so a trial restore can't hinder the live shop.
/// </summary>
internal sealed class OffSiteRepository(OffSiteKeys keys, string stateFolder = Paths.State)
{
    /// <summary>Beyond the days of the local backups, the last off-site backup of each month stays for this many months.</summary>
    public const int KeptMonths = 12;

    private const string ProbeTag = $"{OffSiteBackup.Tag}-probe";

    private readonly Restic _restic = new(keys, stateFolder);

    /// <summary>For the commands that transfer little.</summary>
    private Restic Quick => _restic with { Timeout = TimeSpan.FromMinutes(2), WaitsForNetwork = false };

    /// <summary>Installs the distribution's restic, and the ssh that it needs for SFTP.</summary>
    public static Task InstallProgramsAsync(RepositoryAddress address, CancellationToken cancellationToken) =>
        Packages.InstallAsync(address.Kind == RepositoryKind.Sftp ? ["restic", "openssh-client"] : ["restic"], cancellationToken);

    /// <summary>Returns false if the place works, and has no repository.</summary>
    public async Task<bool> ExistsAsync(CancellationToken cancellationToken)
    {
        try
        {
            await Quick.RunAsync(["cat", "config", "--no-lock"], cancellationToken);
            return true;
        }
        catch (ResticException exception) when (exception.Cause == ResticCause.Missing)
        {
            return false;
        }
    }

    public Task CreateAsync(CancellationToken cancellationToken) => Quick.RunAsync(["init"], cancellationToken);

    /// <summary>Returns the off-site backups of all shops, the oldest first.</summary>
    public Task<List<OffSiteBackup>> ListAsync(CancellationToken cancellationToken) => ListWithinAsync(timeout: null, cancellationToken);

    /// <inheritdoc cref="ListAsync"/>
    public Task<List<OffSiteBackup>> ListWithinAsync(TimeSpan? timeout, CancellationToken cancellationToken) =>
        ListTaggedAsync(Quick with { Timeout = timeout ?? Quick.Timeout }, OffSiteBackup.Tag, cancellationToken);

    /// <summary>Adds a small snapshot and deletes it. Its data stays until <see cref="DeleteUnusedAsync"/>.</summary>
    /// <exception cref="ResticException">The key may not write or delete.</exception>
    public async Task ProveDeletionAsync(CancellationToken cancellationToken)
    {
        await Quick.RunAsync(["unlock"], cancellationToken);
        // Known data wouldn't be written again.
        await (Quick with { Input = $"{Guid.NewGuid()}" }).RunAsync(
            ["backup", "--stdin", "--quiet", $"--tag={ProbeTag}"],
            cancellationToken
        );
        var probes = await ListTaggedAsync(Quick, ProbeTag, cancellationToken);
        await Quick.RunAsync(["forget", "--quiet", .. probes.Select(probe => probe.Id)], cancellationToken);
        if (await ListTaggedAsync(Quick, ProbeTag, cancellationToken) is [_, ..])
            throw new ResticException(ResticCause.Undeletable, keys.Address, "A deleted snapshot still exists.");
    }

    /// <summary>Deletes the data that no snapshot needs.</summary>
    public Task DeleteUnusedAsync(CancellationToken cancellationToken) => _restic.RunAsync(["prune", "--quiet"], cancellationToken);

    /// <summary>Sends the parts of a backup that the repository doesn't have yet.</summary>
    public async Task AddAsync(Backup backup, OffSiteSeries series, CancellationToken cancellationToken)
    {
        // This removes only the locks of runs that have ended.
        await Quick.RunAsync(["unlock"], cancellationToken);
        var time = backup.Time!.Value.ToString("yyyy-MM-dd HH:mm:ss", CultureInfo.InvariantCulture);
        var tags = OffSiteBackup.CreateTags(backup, series);
        await (_restic with { WorkingFolder = backup.Folder }).RunAsync(
            ["backup", ".", "--quiet", $"--host={series.Name}", $"--time={time}", $"--tag={tags}"],
            cancellationToken
        );
    }

    /// <summary>Downloads the latest off-site backup of a series without storing it. restic verifies each part that it reads.</summary>
    public Task ReadBackAsync(OffSiteSeries series, CancellationToken cancellationToken) =>
        (_restic with { DiscardsOutput = true }).RunAsync(["dump", "latest", "/", "--no-lock", $"--host={series.Name}"], cancellationToken);

    /// <summary>Checks the structure of all copies, and a random tenth or all of their data.</summary>
    public Task CheckAsync(bool readsAll, CancellationToken cancellationToken) =>
        _restic.RunAsync(["check", "--quiet", readsAll ? "--read-data" : "--read-data-subset=10%"], cancellationToken);

    /// <summary>Deletes the old off-site backups of one series. The days count back from its latest off-site backup.</summary>
    public Task PruneAsync(OffSiteSeries series, int keptDays, CancellationToken cancellationToken) =>
        _restic.RunAsync(
            [
                "forget",
                "--prune",
                "--quiet",
                $"--host={series.Name}",
                $"--tag={OffSiteBackup.Tag}",
                // By default, restic groups by folder, and each backup has another one.
                "--group-by=host",
                $"--keep-within={keptDays}d",
                $"--keep-monthly={KeptMonths}",
            ],
            cancellationToken
        );

    /// <summary>Returns the text of one small file of an off-site backup.</summary>
    public Task<string> ReadAsync(OffSiteBackup copy, string file, CancellationToken cancellationToken) =>
        Quick.RunAsync(["dump", copy.Id, $"/{file}", "--no-lock"], cancellationToken);

    /// <summary>Returns the bytes of the files of an off-site backup.</summary>
    public async Task<long> MeasureAsync(OffSiteBackup copy, CancellationToken cancellationToken)
    {
        var json = await Quick.RunAsync(["stats", copy.Id, "--json", "--no-lock"], cancellationToken);
        return JsonSerializer.Deserialize<JsonElement>(json).GetProperty("total_size").GetInt64();
    }

    public Task DownloadAsync(OffSiteBackup copy, string folder, CancellationToken cancellationToken) =>
        DownloadPartsAsync(copy, patterns: [], folder, cancellationToken);

    /// <param name="patterns">Paths in the off-site backup, which can have wildcards; none for all files.</param>
    public Task DownloadPartsAsync(OffSiteBackup copy, IEnumerable<string> patterns, string folder, CancellationToken cancellationToken) =>
        _restic.RunAsync(
            ["restore", copy.Id, $"--target={folder}", "--quiet", "--no-lock", .. patterns.Select(pattern => $"--include={pattern}")],
            cancellationToken
        );

    private static async Task<List<OffSiteBackup>> ListTaggedAsync(Restic restic, string tag, CancellationToken cancellationToken)
    {
        var json = await restic.RunAsync(["snapshots", "--json", "--no-lock", $"--tag={tag}"], cancellationToken);
        return [.. (JsonSerializer.Deserialize<List<OffSiteBackup>>(json, JsonSerializerOptions.Web) ?? []).OrderBy(copy => copy.Time)];
    }
}
