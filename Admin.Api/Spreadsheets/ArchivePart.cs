using System.IO.Compression;

namespace Admin.Api.Spreadsheets;

internal sealed record Relationship(string Id, string Target);

/// <summary>A file in the archive of a workbook. Only the parts that are opened must be sound.</summary>
internal sealed class ArchivePart(ILookup<string, ZipArchiveEntry> entries, Uri address, CancellationToken cancellationToken)
{
    private ZipArchiveEntry? Entry => entries[Uri.UnescapeDataString(address.AbsolutePath).TrimStart('/')].FirstOrDefault();

    internal static ArchivePart GetRoot(ZipArchive archive, CancellationToken cancellationToken) =>
        new(
            archive.Entries.ToLookup(entry => entry.FullName.Replace('\\', '/').TrimStart('/'), StringComparer.OrdinalIgnoreCase),
            new Uri("zip://archive/"),
            cancellationToken
        );

    internal PartReader Open() => new(Entry!.Open(), cancellationToken);

    /// <summary>Returns the part with a path that is relative to this one; null if it is missing.</summary>
    internal ArchivePart? Find(string path) =>
        new ArchivePart(entries, new Uri(address, path.Replace('\\', '/')), cancellationToken) is { Entry: not null } part ? part : null;

    internal ArchivePart? FindRelated(string kind) => ReadRelationships(kind).FirstOrDefault() is { } related ? Find(related.Target) : null;

    /// <param name="kind">The last segment of the type, such as <c>worksheet</c>.</param>
    internal IEnumerable<Relationship> ReadRelationships(string kind)
    {
        using var reader = Find($"_rels/{Path.GetFileName(address.AbsolutePath)}.rels")?.Open();
        while (reader?.MoveTo("Relationship") == true)
        {
            if (reader["Type"]?.Split('/')[^1] == kind)
                yield return new Relationship(reader["Id"] ?? "", reader["Target"] ?? "");
        }
    }
}
