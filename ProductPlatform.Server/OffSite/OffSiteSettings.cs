namespace ProductPlatform.Server.OffSite;

/// <summary>
/// Where this server sends its off-site backups. The keys have a file of their own, so neither the services nor a backup get them.
/// </summary>
internal sealed record OffSiteSettings(OffSiteKeys Keys)
{
    public const string File = Paths.OffSiteSettings;

    /// <summary>
    /// After a restore, the name of the shop. No copy is made until this server has a certificate for it, which a trial lacks.
    /// </summary>
    public string? WaitsFor { get; init; }

    /// <summary>Whether the repository is a folder on the disk of the backups.</summary>
    public bool IsOnSameDisk { get; init; }

    /// <summary>Returns null if the off-site backups are off.</summary>
    public static OffSiteSettings? Find() => Files.ReadJson<OffSiteSettings>(File);

    /// <summary>Returns null unless this server sends its off-site backups to that address.</summary>
    public static OffSiteKeys? FindKeys(RepositoryAddress address) =>
        Find()?.Keys is { } keys && keys.Repository == address.Text ? keys : null;

    public static async Task<OffSiteSettings> CreateAsync(OffSiteKeys keys, Backup backup, CancellationToken cancellationToken)
    {
        if (keys.Address.Kind != RepositoryKind.Folder)
            return new(keys);

        var devices = await Tool.Create("stat", "--dereference", "--format=%d", keys.Repository, backup.Folder).RunAsync(cancellationToken);
        return new(keys) { IsOnSameDisk = devices.Split('\n').Distinct().Count() == 1 };
    }

    public static void Delete() => Files.Delete(File);

    public void Save() => AtomicFile.WritePrivate(File, Files.ToJson(this));
}
