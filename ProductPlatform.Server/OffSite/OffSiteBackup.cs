using System.Text.Json.Serialization;

namespace ProductPlatform.Server.OffSite;

/// <summary>A backup in the repository. For restic, it is a snapshot, and the name of its series is the host name.</summary>
/// <param name="Time">The time of the backup.</param>
/// <remarks>The off-site backups of version 1.3.0 have only the tags for <see cref="Version"/> and <see cref="Continues"/>.</remarks>
internal sealed record OffSiteBackup(string Id, DateTimeOffset Time, [property: JsonPropertyName("hostname")] string Series, string[] Tags)
{
    /// <summary>Tells the off-site backups from the snapshots of other programs in the same repository.</summary>
    public const string Tag = "productplatform";

    private const string VersionTag = "version=";
    private const string ContinuesTag = "continues=";
    private const string OriginTag = "origin=";
    private const string LiveTag = "live=";
    private const string ProductsTag = "products=";
    private const string PhotosTag = "photos=";
    private const string MissingTag = "missing=";

    public string ShortId => Id[..8];

    public string? Version => FindTag(VersionTag);

    /// <inheritdoc cref="OffSiteSeries.Continues"/>
    public string? Continues => FindTag(ContinuesTag);

    /// <inheritdoc cref="OffSiteSeries.Origin"/>
    public string? Origin => FindTag(OriginTag);

    /// <inheritdoc cref="OffSiteSeries.LiveSince"/>
    public DateTimeOffset? LiveSince => FindNumber(LiveTag) is { } seconds ? DateTimeOffset.FromUnixTimeSeconds(seconds) : null;

    public long? Photos => FindNumber(PhotosTag);

    /// <summary>Returns the tags as restic takes them, separated by commas.</summary>
    public static string CreateTags(Backup backup, OffSiteSeries series)
    {
        var inventory = backup.ReadContent();
        (string Prefix, object? Value)[] tags =
        [
            (VersionTag, backup.Version?.Replace(',', '-')),
            (ProductsTag, inventory?.Products),
            (PhotosTag, backup.ListPictureNames().Count),
            (MissingTag, inventory?.ListLost().Count),
            // A server that isn't live, such as a trial, must not appear as a successor.
            (ContinuesTag, series.LiveSince is null ? null : series.Continues),
            (OriginTag, series.Origin),
            (LiveTag, series.LiveSince?.ToUnixTimeSeconds()),
        ];
        return Tag
            + string.Concat(
                tags.Where(tag => tag.Value is not null)
                    .Select(tag => string.Create(CultureInfo.InvariantCulture, $",{tag.Prefix}{tag.Value}"))
            );
    }

    public string Describe()
    {
        var missing = FindNumber(MissingTag) is > 0 and var count ? $" ({count} MISSING)" : "";
        var origin = (Origin, Continues) switch
        {
            (not null, _) => $"  restored from {Origin}",
            (_, not null) => $"  restored from {Continues}",
            _ => "",
        };
        return $"{ShortId}  {Time.UtcDateTime:yyyy-MM-dd HH:mm} UTC  {Series}  version {Version ?? "unknown"}  "
            + $"products {FindTag(ProductsTag) ?? "?"}  photos {FindTag(PhotosTag) ?? "?"}{missing}{origin}";
    }

    private string? FindTag(string prefix) => Array.Find(Tags, tag => tag.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];

    private long? FindNumber(string prefix) => long.TryParse(FindTag(prefix), CultureInfo.InvariantCulture, out var number) ? number : null;
}
