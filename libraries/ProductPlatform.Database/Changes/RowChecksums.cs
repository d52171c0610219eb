using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Changes;

/// <summary>The checksum of each product at one time. Two of these tell which products have changed in between.</summary>
internal sealed class RowChecksums
{
    private const string Likes = "likes";

    private readonly SortedList<int, ulong> _byId = [];

    private RowChecksums() { }

    internal decimal Sum { get; private set; }

    /// <summary>
    /// Returns the SQL for the checksum of a product. Its lower half covers the likes, and its upper half all other columns. With a single
    /// CRC, the same change of two rows would cancel out in a sum too often.
    /// </summary>
    internal static string CreateExpression(ITable products) =>
        $"(({CreateExpression(products.Columns.Where(column => column.Name != Likes))} << 32) + CRC32(CRC32(CONCAT(id, ',', {Likes}))))";

    internal static string CreateExpression(IEnumerable<IColumn> columns) =>
        $"CRC32(CONCAT_WS(',', {string.Join(", ", columns.Select(column => $"IFNULL(CRC32(`{column.Name}`), -1)"))}))";

    /// <param name="expectedRows">The number of products for which memory is reserved.</param>
    internal static async Task<RowChecksums> ReadAsync(MySqlCommand command, ITable products, int expectedRows)
    {
        RowChecksums checksums = new();
        checksums._byId.Capacity = expectedRows;
        command.CommandText = $"SELECT id, {CreateExpression(products)} FROM `{products.Name}` ORDER BY id";
        await using var reader = await command.ExecuteReaderAsync();
        while (await reader.ReadAsync())
        {
            var checksum = reader.GetUInt64(1);
            checksums._byId.Add(reader.GetInt32(0), checksum);
            checksums.Sum += checksum;
        }

        checksums._byId.TrimExcess();
        return checksums;
    }

    /// <summary>Returns the IDs of the products that are new, changed or gone.</summary>
    internal IEnumerable<int> FindDifferences(RowChecksums earlier)
    {
        if (earlier == this)
            return [];

        var newOrChanged = _byId.Where(product => earlier.Find(product.Key) != product.Value).Select(product => product.Key);
        return newOrChanged.Concat(earlier._byId.Keys.Where(id => Find(id) is null));
    }

    internal bool DiffersOnlyInLikes(RowChecksums earlier, int id) => Find(id) >> 32 == earlier.Find(id) >> 32;

    private ulong? Find(int id) => _byId.TryGetValue(id, out var checksum) ? checksum : null;
}
