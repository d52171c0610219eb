namespace ProductPlatform.Catalogue;

/// <summary>The order in which the owner has put pages or categories. It can lack some of them, and name some that no longer exist.</summary>
public static class OwnOrder
{
    /// <summary>Returns the items that the order names, and then the others as they are.</summary>
    public static List<T> Apply<T, TKey>(IEnumerable<T> items, IEnumerable<TKey> order, Func<T, TKey> getKey)
        where TKey : notnull
    {
        var places = order.Distinct().Index().ToDictionary(entry => entry.Item, entry => entry.Index);
        return [.. items.OrderBy(item => places.GetValueOrDefault(getKey(item), int.MaxValue))];
    }

    /// <param name="to">The new position, from 0.</param>
    public static List<T> Move<T>(IEnumerable<T> order, T item, int to)
    {
        var moved = order.ToList();
        if (moved.Remove(item))
            moved.Insert(Math.Clamp(to, 0, moved.Count), item);
        return moved;
    }
}
