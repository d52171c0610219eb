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

    /// <summary>Moves an item among those in use. The others keep their places, because an undo can bring them back.</summary>
    /// <param name="to">The new position among the items in use, from 0.</param>
    /// <param name="maxCount">The number of items that have a place.</param>
    public static List<T> MoveAmongUsed<T>(List<T> order, T item, int to, Predicate<T> isUsed, int maxCount)
    {
        var used = order.FindAll(isUsed);
        var target = used[Math.Clamp(to, 0, Math.Min(used.Count, maxCount) - 1)];
        return Limit(Move(order, item, order.IndexOf(target)), isUsed, maxCount);
    }

    /// <summary>Shortens an order. The last items that aren't in use go first.</summary>
    public static List<T> Limit<T>(List<T> order, Predicate<T> isUsed, int maxCount) =>
        [.. order.Except(order.Where(item => !isUsed(item)).TakeLast(order.Count - maxCount)).Take(maxCount)];

    /// <summary>Returns the name that a place has after two names have swapped. A second swap takes the first one back.</summary>
    public static string Swap(string name, string first, string second)
    {
        var key = Category.GetKey(name);
        if (key == Category.GetKey(first))
            return second;
        return key == Category.GetKey(second) ? first : name;
    }
}
