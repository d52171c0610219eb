namespace ProductPlatform.Catalogue;

/// <summary>A former name of a category, whose address leads to the current one.</summary>
public sealed record CategoryRename(string From, string To)
{
    /// <summary>This many of the longest names fit into a message.</summary>
    public const int MaxCount = 30;

    /// <summary>Returns the list with this rename at its end. Earlier names of the category lead directly to the new one.</summary>
    public IReadOnlyList<CategoryRename> AddTo(IEnumerable<CategoryRename> earlier) =>
        [
            .. earlier
                .Where(rename => !IsSame(rename.From, From))
                .Select(rename => IsSame(rename.To, From) ? rename with { To = To } : rename)
                .Append(this)
                .Where(rename => !IsSame(rename.From, To))
                .TakeLast(MaxCount),
        ];

    /// <summary>Gives the new name the place of the old one. That stays too if there is room, because an undo brings it back.</summary>
    public IReadOnlyList<string> ApplyToOrder(IReadOnlyList<string> order)
    {
        if (order.Any(name => IsSame(name, To)))
            return order;

        string[] names = order.Count < ShopIdentity.MaxOrderedCategories ? [To, From] : [To];
        return [.. order.SelectMany(name => IsSame(name, From) ? names : [name])];
    }

    /// <summary>Returns the name that has replaced this one, or null. A stored rename that changes only quotation marks doesn't count.</summary>
    public static string? Find(IEnumerable<CategoryRename> renames, string name) =>
        renames.FirstOrDefault(rename => IsSame(rename.From, name) && !IsSame(rename.To, name))?.To;

    /// <summary>Returns the names that lead to this one, the latest first.</summary>
    public static IEnumerable<string> FindFormer(IEnumerable<CategoryRename> renames, string name) =>
        renames.Where(rename => IsSame(rename.To, name) && !IsSame(rename.From, name)).Select(rename => rename.From).Reverse();

    private static bool IsSame(string first, string second) => Category.GetKey(first) == Category.GetKey(second);
}
