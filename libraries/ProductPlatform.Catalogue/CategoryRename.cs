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

    /// <summary>Takes back a change of the list. A name gets its previous target if it still has the one that the change wrote.</summary>
    public static IReadOnlyList<CategoryRename> Undo(
        IReadOnlyList<CategoryRename> current,
        IReadOnlyList<CategoryRename> previous,
        IReadOnlyList<CategoryRename> written
    )
    {
        if (current.SequenceEqual(written))
            return previous;

        List<CategoryRename> kept = [.. current.Where(rename => !Returns(rename))];
        // The previous target can have been renamed since.
        var restored = previous.Where(Returns).Select(rename => rename with { To = Find(kept, rename.To) ?? rename.To });
        return [.. restored.Where(rename => !IsSame(rename.From, rename.To)).Concat(kept).TakeLast(MaxCount)];

        bool Returns(CategoryRename rename) =>
            Find(written, rename.From) is var target && target != Find(previous, rename.From) && target == Find(current, rename.From);
    }

    /// <summary>Returns the name that has replaced this one, or null. A stored rename that changes only quotation marks doesn't count.</summary>
    public static string? Find(IEnumerable<CategoryRename> renames, string name) =>
        renames.FirstOrDefault(rename => IsSame(rename.From, name) && !IsSame(rename.To, name))?.To;

    /// <summary>Returns the names that lead to this one, the latest first.</summary>
    public static IEnumerable<string> FindFormer(IEnumerable<CategoryRename> renames, string name) =>
        renames.Where(rename => IsSame(rename.To, name) && !IsSame(rename.From, name)).Select(rename => rename.From).Reverse();

    private static bool IsSame(string first, string second) => Category.GetKey(first) == Category.GetKey(second);
}
