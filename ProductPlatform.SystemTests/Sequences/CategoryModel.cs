namespace ProductPlatform.SystemTests.Sequences;

/// <summary>What an owner expects of renamed categories. The undo of a rename is a rename too.</summary>
internal sealed class CategoryModel(ShopModel shop)
{
    private readonly List<(int Step, string From, string To)> _renames = [];

    /// <summary>The names of categories whose products had two of these names at once, for example after the undo of a merge.</summary>
    private readonly HashSet<string> _split = [];

    internal List<string> InUse =>
        [.. shop.Products.Values.Select(piece => piece["category"]).Where(name => name != "").Distinct().Order(StringComparer.Ordinal)];

    /// <summary>The renamed names that no product has.</summary>
    internal List<string> Former => [.. _renames.Select(rename => rename.From).Except(InUse)];

    /// <summary>Another category takes a former name, which has two meanings from then on.</summary>
    internal void Reuse(string name) => _split.UnionWith(GetNames(name));

    internal void Rename(string from, string to) => _renames.Add((shop.Step, from, to));

    internal void EndStep()
    {
        var used = InUse;
        foreach (var names in used.Select(GetNames).Where(names => names.Overlaps(_split) || used.Count(names.Contains) > 1).ToList())
            _split.UnionWith(names);
    }

    /// <summary>Returns the current name of the category that a product had after a step.</summary>
    /// <param name="shown">The dashboard's answer. For a split category without products, each of its names is right.</param>
    internal string Follow(string name, int step, string? shown)
    {
        if (InUse.Contains(name))
            return name;
        if (GetNames(name) is var names && names.Overlaps(_split))
            return shown is not null && names.Contains(shown) ? shown : name;

        return _renames.Where(rename => rename.Step > step).Aggregate(name, (now, rename) => rename.From == now ? rename.To : now);
    }

    /// <summary>Whether two names mean one category; null if it is split, so that both answers are right.</summary>
    internal bool? AreOne(string name, string other) => GetNames(name).Overlaps(_split) ? null : GetNames(name).Contains(other);

    /// <summary>The undo of a rename brings the former name back.</summary>
    internal string FollowForUndo(ModelChange change, string before, string after, string? shown)
    {
        var isFormerName = change.Rename is not null && !GetNames(after).Overlaps(_split);
        return isFormerName ? before : Follow(before, change.Step, shown);
    }

    private HashSet<string> GetNames(string name)
    {
        HashSet<string> names = [name];
        for (var count = 0; count < names.Count; )
        {
            count = names.Count;
            foreach (var (_, from, to) in _renames.Where(rename => names.Contains(rename.From) || names.Contains(rename.To)))
                names.UnionWith([from, to]);
        }

        return names;
    }
}
