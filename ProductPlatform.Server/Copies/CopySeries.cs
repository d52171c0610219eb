using System.Security.Cryptography;

namespace ProductPlatform.Server.Copies;

/// <summary>
/// The copies of one installation. A server deletes only those of its own series. No backup has the name, so a trial or a new shop
/// can't delete the copies of another server.
/// </summary>
internal sealed record CopySeries(string Name)
{
    private const string File = $"{Paths.State}/copy-series.json";

    /// <summary>The series from which this server was restored.</summary>
    public string? Continues { get; init; }

    /// <summary>The short ID of the copy that this server has last restored.</summary>
    public string? Origin { get; init; }

    /// <summary>When this server has become the live shop in place of another one, by a restore or by the owner's confirmation.</summary>
    public DateTimeOffset? LiveSince { get; init; }

    /// <summary>The other series at that confirmation.</summary>
    public IReadOnlyList<string> Overruled { get; init; } = [];

    public static CopySeries? Find() => Files.ReadJson<CopySeries>(File);

    /// <summary>Returns the series of this server, and begins it if there is none.</summary>
    public static CopySeries Open(string host) =>
        Find() ?? new CopySeries($"{host}-{RandomNumberGenerator.GetHexString(8, lowercase: true)}").Save();

    public static void Forget() => Files.Delete(File);

    public CopySeries Save()
    {
        AtomicFile.Write(File, Files.ToJson(this));
        return this;
    }
}
