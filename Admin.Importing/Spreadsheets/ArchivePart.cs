using System.IO.Compression;

namespace Admin.Importing.Spreadsheets;

/// <param name="Kind">The last segment of the type, such as <c>worksheet</c>.</param>
internal sealed record Relationship(string Id, string Kind, string Target);

/// <summary>A file in the archive of a workbook. Only the parts that are opened must be sound.</summary>
internal sealed class ArchivePart(ILookup<string, ZipArchiveEntry> entries, Uri address, WorkbookLimits limits)
{
    private List<Relationship>? _relationships;

    internal ZipArchiveEntry? Entry { get; } = entries[Uri.UnescapeDataString(address.AbsolutePath).TrimStart('/')].FirstOrDefault();

    internal WorkbookLimits Limits => limits;

    internal static ArchivePart GetRoot(ZipArchive archive, CancellationToken cancellationToken) =>
        new(
            archive.Entries.ToLookup(entry => entry.FullName.Replace('\\', '/').TrimStart('/'), StringComparer.OrdinalIgnoreCase),
            new Uri("zip://archive/"),
            new WorkbookLimits(cancellationToken)
        );

    internal PartReader Open() => new(Entry!, limits);

    /// <summary>Returns the part with a path that is relative to this one; null if it is missing.</summary>
    internal ArchivePart? Find(string path) =>
        new ArchivePart(entries, new Uri(address, path.Replace('\\', '/')), limits) is { Entry: not null } part ? part : null;

    internal ArchivePart? FindRelated(string kind) => GetRelationships(kind).FirstOrDefault() is { } related ? Find(related.Target) : null;

    internal IEnumerable<Relationship> GetRelationships(string kind) =>
        (_relationships ??= ReadRelationships()).Where(relationship => relationship.Kind == kind);

    private List<Relationship> ReadRelationships()
    {
        List<Relationship> relationships = [];
        using var reader = Find($"_rels/{Path.GetFileName(address.AbsolutePath)}.rels")?.Open();
        while (reader?.MoveTo("Relationship") == true)
        {
            var type = reader["Type"] ?? "";
            var kind = type[(type.LastIndexOf('/') + 1)..];
            relationships.Add(new Relationship(limits.Keep(reader["Id"] ?? ""), limits.Keep(kind), limits.Keep(reader["Target"] ?? "")));
            WorkbookLimits.Check(relationships.Count, WorkbookLimits.MaxLinks);
        }

        return relationships;
    }
}
