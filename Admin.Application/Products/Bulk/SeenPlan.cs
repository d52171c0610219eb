using System.Buffers.Binary;
using System.Buffers.Text;
using System.Security.Cryptography;
using System.Text.Json;
using Admin.Importing.Fields;

namespace Admin.Application.Products.Bulk;

/// <summary>
/// The preview that a user confirms, as the text of a hidden field. It has a hash of the old and new values for each product, so a later
/// change of the same field can be named, and one of another field doesn't matter.
/// </summary>
public sealed class SeenPlan(Dictionary<int, int> hashes)
{
    /// <summary>Enough for two million products.</summary>
    public const int MaxLength = 24_000_000;

    private const int EntryBytes = 2 * sizeof(int);

    public IReadOnlyCollection<int> Ids => hashes.Keys;

    public static string Write(BulkPlan plan, BulkChange change)
    {
        var bytes = new byte[plan.Changes.Count * EntryBytes];
        foreach (var (index, line) in plan.Changes.Index())
        {
            var entry = bytes.AsSpan(index * EntryBytes);
            BinaryPrimitives.WriteInt32LittleEndian(entry, line.Before.Id);
            BinaryPrimitives.WriteInt32LittleEndian(entry[sizeof(int)..], Hash(line));
        }

        return $"{Identify(change)}.{Base64Url.EncodeToString(bytes)}";
    }

    /// <summary>Returns null if the text isn't from a preview of this change.</summary>
    public static SeenPlan? Read(string? text, BulkChange change)
    {
        if (text?.Split('.') is not [var choices, var entries] || choices != Identify(change))
            return null;
        if (!Base64Url.IsValid(entries, out var length) || length % EntryBytes != 0)
            return null;

        Dictionary<int, int> hashes = [];
        foreach (var entry in Base64Url.DecodeFromChars(entries).Chunk(EntryBytes))
            hashes[BinaryPrimitives.ReadInt32LittleEndian(entry)] = BinaryPrimitives.ReadInt32LittleEndian(entry.AsSpan(sizeof(int)));
        return new SeenPlan(hashes);
    }

    public bool Contains(BulkLine line) => line.Errors.Count == 0 && hashes.TryGetValue(line.Before.Id, out var hash) && hash == Hash(line);

    private static string Identify(BulkChange change) => Base64Url.EncodeToString(HashJson(change.ListChoices()));

    private static int Hash(BulkLine line) =>
        BinaryPrimitives.ReadInt32LittleEndian(HashJson(ProductValue.ReduceToChanges(line.Before.Content, line.Content)));

    private static byte[] HashJson(object values) => SHA256.HashData(JsonSerializer.SerializeToUtf8Bytes(values));
}
