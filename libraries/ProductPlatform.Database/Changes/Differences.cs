namespace ProductPlatform.Database.Changes;

/// <summary>What differs between two checksums of a database. It includes the counted changes, which a copy may have already.</summary>
/// <param name="Changed">The products that are new or gone, or that differ in more than their likes.</param>
/// <param name="Liked">The products that differ only in their likes.</param>
/// <param name="InOtherTables">Whether another table or the version differs.</param>
/// <param name="WasStored">Tells whether a product existed at the first of the two checksums.</param>
public sealed record Differences(IReadOnlyList<int> Changed, IReadOnlyList<int> Liked, bool InOtherTables, Func<int, bool> WasStored)
{
    public bool AreOnlyLikes => Changed.Count == 0 && !InOtherTables;

    /// <summary>
    /// Returns the products that a copy must read again. That includes a product that was added and removed between the checksums,
    /// which neither of them contains.
    /// </summary>
    /// <param name="copied">The products that the copy has.</param>
    public IEnumerable<int> FindSuspects(IEnumerable<int> copied) => AreOnlyLikes ? [] : Changed.Union(copied.Where(id => !WasStored(id)));
}
