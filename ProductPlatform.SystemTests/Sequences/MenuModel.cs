namespace ProductPlatform.SystemTests.Sequences;

/// <summary>A move of products to another name of a category.</summary>
internal sealed class MenuRename(string from, string to, bool isMerge)
{
    private bool _isUndone;

    internal string From => from;
    internal string To => to;

    /// <summary>True for a merge and for its undo.</summary>
    internal bool IsMerge => isMerge;

    /// <summary>Whether the address of <see cref="From"/> follows this rename.</summary>
    internal bool Counts => MovesAddress && !_isUndone;

    internal bool MovesAddress { get; init; } = true;

    /// <summary>The rename that this one has undone.</summary>
    internal MenuRename? Undone { get; init; }

    /// <summary>Undoing an undo brings back the rename before it.</summary>
    internal void SetUndone(bool isUndone)
    {
        _isUndone = isUndone;
        Undone?.SetUndone(!isUndone);
    }
}

/// <summary>What an owner expects of the order of the categories, and of their former addresses. It uses no code of the platform.</summary>
internal sealed class MenuModel
{
    private readonly List<MenuRename> _renames = [];

    /// <summary>A name keeps its place while no product has it.</summary>
    private List<string> _places = [];

    /// <summary>Returns the names that have a place, and then the others by name.</summary>
    internal List<string> Arrange(IEnumerable<string> names) => [.. _places.Intersect(names).Union(names.Order(StringComparer.Ordinal))];

    internal void Move(string name, int to, List<string> used)
    {
        _places = [.. _places.Union(Arrange(used))];
        var index = _places.IndexOf(Arrange(used)[to]);
        _places.Remove(name);
        _places.Insert(index, name);
    }

    internal MenuRename Rename(string from, string to, bool isMerge) => Add(new MenuRename(from, to, isMerge));

    /// <summary>The addresses behave as if the rename hadn't happened. A name that existed only for a while follows its products.</summary>
    /// <param name="returnedTo">The name that the products have after the undo.</param>
    internal MenuRename Undo(MenuRename rename, string returnedTo, List<string> usedBefore, List<string> usedAfter)
    {
        var isFormerName = returnedTo == rename.From;
        if (isFormerName)
            rename.SetUndone(true);

        var wasNewName = !rename.IsMerge || !isFormerName;
        return Add(
            new MenuRename(rename.To, returnedTo, isMerge: rename.IsMerge || !isFormerName || usedBefore.Contains(returnedTo))
            {
                MovesAddress = wasNewName && !usedAfter.Contains(rename.To) && FindTarget(rename.To) == rename.To,
                Undone = isFormerName ? rename : null,
            }
        );
    }

    /// <summary>Follows the products that last had a name through the later renames.</summary>
    internal string FindTarget(string name)
    {
        var counting = _renames.FindAll(rename => rename.Counts);
        var last = counting.FindLastIndex(rename => rename.From == name || rename.To == name);
        return counting.Skip(last).Aggregate(name, (now, rename) => rename.From == now ? rename.To : now);
    }

    private MenuRename Add(MenuRename rename)
    {
        _renames.Add(rename);
        if (rename.IsMerge)
            return rename;

        var (from, to) = (_places.IndexOf(rename.From), _places.IndexOf(rename.To));
        if (from >= 0)
            _places[from] = rename.To;
        if (to >= 0)
            _places[to] = rename.From;
        return rename;
    }
}
