using System.Security.Cryptography;

namespace ProductPlatform.Server.OffSite;

/// <summary>
/// The off-site backups of one installation. A server deletes only those of its own series. No backup has the name, so a trial or a new shop
/// can't delete the off-site backups of another server.
/// </summary>
internal sealed record OffSiteSeries(string Name)
{
    private const string File = $"{Paths.State}/copy-series.json";

    /// <summary>The series from which this server was restored.</summary>
    public string? Continues { get; init; }

    /// <summary>The short ID of the off-site backup that this server has last restored.</summary>
    public string? Origin { get; init; }

    /// <summary>When this server has become the live shop in place of another one, by a restore or by the owner's confirmation.</summary>
    public DateTimeOffset? LiveSince { get; init; }

    /// <summary>The other series at that confirmation.</summary>
    public IReadOnlyList<string> Overruled { get; init; } = [];

    public static OffSiteSeries? Find() => Files.ReadJson<OffSiteSeries>(File);

    /// <summary>Returns the series of this server, and begins it if there is none.</summary>
    public static OffSiteSeries Open(string host) =>
        Find() ?? new OffSiteSeries($"{host}-{RandomNumberGenerator.GetHexString(8, lowercase: true)}").Save();

    public static void Forget() => Files.Delete(File);

    public OffSiteSeries Save()
    {
        AtomicFile.Write(File, Files.ToJson(this));
        return this;
    }
}
