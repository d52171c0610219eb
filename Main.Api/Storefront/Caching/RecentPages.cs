namespace Main.Api.Storefront.Caching;

/// <summary>
/// Remembers which pages were requested recently, so that the cache stores only those that are requested again. Otherwise, a crawler would
/// fill the cache with pages that nobody else opens. Each page takes a slot from an earlier one, so the memory is constant.
/// </summary>
internal sealed class RecentPages
{
    private readonly int[] _hashes = new int[16_384];

    /// <summary>Records a request. Returns false if it is the first for this page, or if the page was forgotten.</summary>
    internal bool IsRepeated(int pageHash) => Interlocked.Exchange(ref _hashes[(uint)pageHash % _hashes.Length], pageHash) == pageHash;
}
