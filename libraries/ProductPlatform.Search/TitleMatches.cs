namespace ProductPlatform.Search;

/// <summary>The IDs of the products that a search has found. Counts and lists both come from here, so they agree.</summary>
public sealed class TitleMatches
{
    public const int MaxFew = 1000;

    private readonly List<int> _idsByRow;
    private readonly RowSet _rows;
    private readonly List<int> _listed;

    /// <param name="idsByRow">The sorted IDs of the rows in the index.</param>
    /// <param name="rows">The matching rows. The caller keeps this set.</param>
    /// <param name="others">The IDs of further matches.</param>
    internal TitleMatches(List<int> idsByRow, RowSet rows, List<int> others)
    {
        Count = rows.Count + others.Count;
        _idsByRow = AreFew ? [] : idsByRow;
        _rows = AreFew ? new RowSet(0) : rows.Copy();
        _listed = AreFew ? [.. others, .. rows.Ascending().Select(row => idsByRow[row])] : others;
        _listed.Sort();
    }

    public int Count { get; }

    /// <summary>The number of products among which the matches were found; 0 if there are few matches.</summary>
    public int IndexedCount => _idsByRow.Count;

    /// <summary>Whether a database query with all IDs is quick.</summary>
    public bool AreFew => Count <= MaxFew;

    public bool Contains(int id) => (FindRow(id) is >= 0 and var row && _rows.Contains(row)) || _listed.BinarySearch(id) >= 0;

    /// <summary>Returns these matches and further products.</summary>
    public TitleMatches Union(IEnumerable<int> ids) =>
        ids.Where(id => !Contains(id)).ToList() is { Count: > 0 } further ? new(_idsByRow, _rows, [.. _listed, .. further]) : this;

    /// <param name="ids">Different IDs, in any order.</param>
    public static TitleMatches From(IEnumerable<int> ids) => new([], new RowSet(0), [.. ids]);

    public IEnumerable<int> Ascending(int after = 0)
    {
        var row = _idsByRow.BinarySearch(after);
        return Merge(_rows.Ascending(row >= 0 ? row + 1 : ~row), _listed.Where(id => id > after), (one, other) => one < other);
    }

    public IEnumerable<int> Descending() => Merge(_rows.Descending(), Enumerable.Reverse(_listed), (one, other) => one > other);

    /// <summary>IDs are unique, so only the gaps between them make the row of an ID uncertain. Most catalogues have few.</summary>
    /// <returns>A negative number if no row has the ID.</returns>
    private int FindRow(int id)
    {
        if (_idsByRow is not [var lowest, .., var highest] || id < lowest || id > highest)
            return _idsByRow.BinarySearch(id);

        var first = (int)Math.Max(0, _idsByRow.Count - 1 - ((long)highest - id));
        var last = (int)Math.Min(_idsByRow.Count - 1, (long)id - lowest);
        return _idsByRow.BinarySearch(first, last - first + 1, id, comparer: null);
    }

    private IEnumerable<int> Merge(IEnumerable<int> rows, IEnumerable<int> listed, Func<int, int, bool> comesFirst)
    {
        var waiting = new Queue<int>(listed);
        foreach (var row in rows)
        {
            while (waiting.TryPeek(out var next) && comesFirst(next, _idsByRow[row]))
                yield return waiting.Dequeue();
            yield return _idsByRow[row];
        }

        foreach (var id in waiting)
            yield return id;
    }
}
