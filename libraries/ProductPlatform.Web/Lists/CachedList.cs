using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Web.Lists;

/// <summary>The serialized form of a list, for all requests (docs/contribute/decisions.md#caches-are-invalidated-by-a-version).</summary>
public sealed record CachedList(ReadOnlyMemory<byte> Body, string Tag)
{
    /// <summary>The length of the longest list that is cached. Its size is a few megabytes.</summary>
    public const int MaxRows = 20_000;

    /// <returns>Null if the list is too long.</returns>
    public static async Task<CachedList?> ReadAsync<TRow>(IQueryable<TRow> list)
    {
        var rows = await list.Take(MaxRows + 1).ToListAsync();
        if (rows.Count > MaxRows)
            return null;

        var body = CompactJson.SerializeRows(rows);
        return new CachedList(body, EntityTags.Create(body.Span));
    }
}
