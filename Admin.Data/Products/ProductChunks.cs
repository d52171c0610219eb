namespace Admin.Data.Products;

/// <summary>Divides the products of one transaction, so that few of them are in memory at once.</summary>
internal static class ProductChunks
{
    internal const int Size = 200;

    /// <summary>Sorts the IDs, because all transactions lock products in this order.</summary>
    internal static IEnumerable<int[]> Split(IEnumerable<int> ids) => ids.Distinct().Order().Chunk(Size);
}
