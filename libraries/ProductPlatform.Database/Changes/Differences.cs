namespace ProductPlatform.Database.Changes;

/// <summary>What differs between two checksums of a database. It includes the counted changes, which a copy may have already.</summary>
/// <param name="Changed">The products that are new or gone, or that differ in more than their likes.</param>
/// <param name="Liked">The products that differ only in their likes.</param>
/// <param name="InOtherTables">Whether another table or the version differs.</param>
public sealed record Differences(IReadOnlyList<int> Changed, IReadOnlyList<int> Liked, bool InOtherTables)
{
    public bool AreOnlyLikes => Changed.Count == 0 && !InOtherTables;
}
