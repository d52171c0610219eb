namespace Main.Api.Catalogue.Memory;

/// <summary>The sorted IDs of a list or a search.</summary>
/// <param name="isSelected">Selects IDs among the ranks; null for all of them.</param>
/// <param name="knownCount">The number of selected products; null if they must be counted.</param>
internal sealed class Selection(SortedBlocks<Rank> ranks, Func<int, bool>? isSelected = null, int? knownCount = null)
{
    internal int Count => knownCount ??= isSelected is null ? ranks.Count : Select(0).Count();

    internal IEnumerable<int> From(int index) => isSelected is null ? Select(index) : Select(0).Skip(index);

    /// <summary>Returns the IDs that follow a rank, which no product needs to have.</summary>
    internal IEnumerable<int> After(Rank last) => Select(ranks.CountUpTo(last));

    private IEnumerable<int> Select(int start)
    {
        foreach (var rank in ranks.From(start))
        {
            if (isSelected is null || isSelected(rank.Id))
                yield return rank.Id;
        }
    }
}
