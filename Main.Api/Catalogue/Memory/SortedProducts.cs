namespace Main.Api.Catalogue.Memory;

/// <summary>
/// The products of the shop or of one category. An order is sorted when it is first used, and later lists keep it current. The products
/// of a list never change.
/// </summary>
internal sealed class SortedProducts
{
    private static readonly int OrderCount = Enum.GetValues<Sorting>().Length;

    private readonly Lock _sorting = new();

    /// <summary>By <see cref="Sorting"/>.</summary>
    private readonly SortedBlocks<Rank>?[] _orders = new SortedBlocks<Rank>?[OrderCount];

    internal SortedProducts() => _orders[(int)Sorting.Newest] = SortedBlocks<Rank>.Empty;

    internal int Count => Newest.Count;

    private SortedBlocks<Rank> Newest => _orders[(int)Sorting.Newest]!;

    internal bool Contains(Listing product) => Newest.Find(Rank.From(product, Sorting.Newest)) is not null;

    /// <param name="find">Returns a product of this list by its ID.</param>
    internal SortedBlocks<Rank> Sort(Sorting sort, Func<int, Listing> find)
    {
        if (_orders[(int)sort] is { } sorted)
            return sorted;

        lock (_sorting)
            return _orders[(int)sort] ??= SortedBlocks<Rank>.Create(Newest.From(0).Select(rank => Rank.From(find(rank.Id), sort)));
    }

    /// <summary>A changed product is removed with its old values, and added with its new ones.</summary>
    internal SortedProducts With(IEnumerable<Listing> removed, IEnumerable<Listing> added)
    {
        var changed = new SortedProducts();

        // Wait for an order that is being sorted. While products keep changing, each new list would otherwise have to sort it again.
        lock (_sorting)
        {
            foreach (var sort in Enum.GetValues<Sorting>().Where(sort => _orders[(int)sort] is not null))
            {
                var leaving = removed.Select(product => Rank.From(product, sort)).ToHashSet();
                var entering = added.Select(product => Rank.From(product, sort)).Where(rank => !leaving.Remove(rank)).ToList();
                changed._orders[(int)sort] = _orders[(int)sort]!.With(leaving, entering);
            }
        }

        return changed;
    }
}
