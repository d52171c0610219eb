using System.Text.Json.Serialization;

namespace ProductPlatform.Server.Copies;

/// <summary>A backup in the repository. For restic, it is a snapshot, and the name of its series is the host name.</summary>
/// <param name="Time">The time of the backup.</param>
internal sealed record Copy(string Id, DateTimeOffset Time, [property: JsonPropertyName("hostname")] string Series, string[] Tags)
{
    /// <summary>Tells the copies from the snapshots of other programs in the same repository.</summary>
    public const string Tag = "productplatform";

    private const string VersionTag = "version=";
    private const string ContinuesTag = "continues=";

    public string ShortId => Id[..8];

    public string? Version => FindTag(VersionTag);

    /// <inheritdoc cref="CopySeries.Continues"/>
    public string? Continues => FindTag(ContinuesTag);

    /// <summary>Returns the tags as restic takes them, separated by commas.</summary>
    public static string CreateTags(string? version, string? continues) =>
        Tag
        + (version is null ? "" : $",{VersionTag}{version.Replace(',', '-')}")
        + (continues is null ? "" : $",{ContinuesTag}{continues}");

    public string Describe() => $"{ShortId}  {Time.UtcDateTime:yyyy-MM-dd HH:mm} UTC  {Series}  version {Version ?? "unknown"}";

    private string? FindTag(string prefix) => Array.Find(Tags, tag => tag.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..];
}
