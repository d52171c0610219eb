namespace Main.Api.Storefront.Caching;

/// <summary>
/// Records which pages were requested recently, so that the cache stores only those that are requested again. Otherwise, a crawler would
/// fill the cache with pages that are requested only once. The table has a fixed size; a new entry can replace an earlier one.
/// </summary>
internal sealed class RecentPages
{
    private readonly int[] _hashes = new int[16_384];

    /// <summary>Records a request. Returns false if it is the first for this page, or if its entry was replaced.</summary>
    internal bool IsRepeated(int pageHash) => Interlocked.Exchange(ref _hashes[(uint)pageHash % _hashes.Length], pageHash) == pageHash;
}
