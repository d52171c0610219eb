using System.Numerics;
using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Changes;

/// <summary>
/// Remembers a checksum of each product, and finds the products whose rows differ from it. The database sums the checksums of blocks of
/// IDs, and each step divides only the blocks that differ. It thus sends about 30 rows to find one product among thousands.
/// </summary>
internal sealed class RowChecksums(ITable table)
{
    /// <summary>With more blocks that differ, reading everything again is faster.</summary>
    private const int MaxBlocks = 2000;
    private const int Steps = 4;
    private const string Likes = "likes";

    private readonly SortedList<int, ulong> _known = [];

    /// <summary>
    /// The SQL for the checksum of a row. Its lower half covers the likes, and its upper half all other columns. With a single CRC, the
    /// same change of two rows would cancel out in a sum too often.
    /// </summary>
    internal string Expression { get; } =
        $"(({CreateExpression(table.Columns.Where(column => column.Name != Likes))} << 32) + CRC32(CRC32(CONCAT(id, ',', {Likes}))))";

    internal decimal Sum { get; private set; }

    internal static string CreateExpression(IEnumerable<IColumn> columns) =>
        $"CRC32(CONCAT_WS(',', {string.Join(", ", columns.Select(column => $"IFNULL(CRC32(`{column.Name}`), -1)"))}))";

    internal bool DiffersOnlyInLikes(int id, ulong? checksum) => _known.TryGetValue(id, out var known) && known >> 32 == checksum >> 32;

    internal async Task ReadAllAsync(MySqlCommand command)
    {
        _known.Clear();
        Sum = 0;
        command.CommandText = $"SELECT id, {Expression} FROM `{table.Name}` ORDER BY id";
        await using var reader = await command.ExecuteReaderAsync();
        while (await reader.ReadAsync())
            Store(reader.GetInt32(0), reader.GetUInt64(1));
        _known.TrimExcess();
    }

    /// <param name="checksum">Null for a product that is gone.</param>
    internal void Store(int id, ulong? checksum)
    {
        Sum += (decimal)(checksum ?? 0) - _known.GetValueOrDefault(id);
        if (checksum is { } value)
            _known[id] = value;
        else
            _known.Remove(id);
    }

    /// <summary>Returns the current checksums of the products that differ, as <see cref="Store"/> takes them.</summary>
    /// <returns>Null if there are too many.</returns>
    internal async Task<Dictionary<int, ulong?>?> FindDifferencesAsync(MySqlCommand command)
    {
        var bits = BitOperations.Log2((uint)_known.Count) + 1;
        List<(int First, int Last)> suspects = [(int.MinValue, int.MaxValue)];
        Dictionary<int, decimal> stored = [];
        for (var step = Steps - 1; step >= 0 && suspects.Count > 0; step--)
        {
            var size = 1 << (bits * step / Steps);
            stored = await ReadSumsAsync(command, suspects, size);
            var known = SumKnown(suspects, size);
            var differing = stored.Except(known).Concat(known.Except(stored)).Select(block => block.Key).Distinct();
            suspects = [.. differing.Order().Select(first => (first, first + (size - 1)))];
            if (suspects.Count > MaxBlocks)
                return null;
        }

        return suspects.ToDictionary(block => block.First, block => stored.TryGetValue(block.First, out var sum) ? (ulong?)sum : null);
    }

    /// <summary>Returns the sums of the blocks within some ranges of IDs, by the first ID of each block.</summary>
    /// <param name="size">The number of IDs in a block, a power of two.</param>
    private async Task<Dictionary<int, decimal>> ReadSumsAsync(MySqlCommand command, List<(int First, int Last)> ranges, int size)
    {
        var conditions = string.Join(
            " OR ",
            ranges.Select(range => FormattableString.Invariant($"id BETWEEN {range.First} AND {range.Last}"))
        );
        command.CommandText = $"SELECT CAST(id & -{size} AS SIGNED), SUM({Expression}) FROM `{table.Name}` WHERE {conditions} GROUP BY 1";
        Dictionary<int, decimal> sums = [];
        await using var reader = await command.ExecuteReaderAsync();
        while (await reader.ReadAsync())
            sums.Add(reader.GetInt32(0), reader.GetDecimal(1));
        return sums;
    }

    /// <inheritdoc cref="ReadSumsAsync"/>
    private Dictionary<int, decimal> SumKnown(List<(int First, int Last)> ranges, int size)
    {
        Dictionary<int, decimal> sums = [];
        var range = 0;
        foreach (var (id, checksum) in _known)
        {
            while (range < ranges.Count && ranges[range].Last < id)
                range++;
            if (range < ranges.Count && ranges[range].First <= id)
                sums[id & -size] = sums.GetValueOrDefault(id & -size) + checksum;
        }

        return sums;
    }
}
