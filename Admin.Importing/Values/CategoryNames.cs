using ProductPlatform.Catalogue;

namespace Admin.Importing.Values;

/// <summary>
/// Names the categories of a file. A name is the last part of a path, with as many parents as it needs to differ from the other paths:
/// "Hoodies", but "Men > Shoes" and "Women > Shoes".
/// </summary>
internal sealed class CategoryNames
{
    internal const string Separator = " > ";

    /// <summary>More parents than fit into a name.</summary>
    private const int MaxDepth = 10;

    private static readonly EqualityComparer<string> SameCategory = EqualityComparer<string>.Create(
        (left, right) => Category.GetKey(left!) == Category.GetKey(right!),
        name => Category.GetKey(name).GetHashCode(StringComparison.Ordinal)
    );

    private readonly Dictionary<string, int> _pathsByEnd = new(SameCategory);
    private readonly HashSet<string> _stored;
    private readonly HashSet<string> _endsOfStored;

    /// <param name="stored">The categories of the catalogue.</param>
    internal CategoryNames(IEnumerable<string[]> paths, IEnumerable<string> stored)
    {
        _stored = new HashSet<string>(stored, SameCategory);
        _endsOfStored = new HashSet<string>(_stored.SelectMany(name => GetEnds(name.Split(Separator)).SkipLast(1)), SameCategory);
        var distinct = paths.DistinctBy(path => string.Join(Separator, path), SameCategory);
        foreach (var end in distinct.SelectMany(GetEnds))
            _pathsByEnd[end] = _pathsByEnd.GetValueOrDefault(end) + 1;
    }

    /// <summary>Returns the name for a path; empty if it has no parts.</summary>
    /// <param name="current">The category that the product has. It stays if it names the path well enough.</param>
    internal string GetName(string[] path, string? current)
    {
        var ends = GetEnds(path).ToList();
        var distinct = ends.Where((end, index) => index == ends.Count - 1 || _pathsByEnd.GetValueOrDefault(end) < 2).ToList();
        return distinct.Find(end => end == current)
            ?? distinct.FindLast(_stored.Contains)
            ?? distinct.Find(end => !_endsOfStored.Contains(end))
            ?? ends.LastOrDefault("");
    }

    internal bool Exists(string name) => _stored.Contains(name);

    /// <summary>Returns the possible names of a path, the shortest first.</summary>
    private static IEnumerable<string> GetEnds(string[] path) =>
        Enumerable.Range(1, Math.Min(path.Length, MaxDepth)).Select(count => string.Join(Separator, path[^count..]));
}
