namespace ProductPlatform.Search;

/// <summary>Many short lists in two arrays, which need much less memory than an object for each list.</summary>
internal sealed class IntLists
{
    private readonly int[] _starts;
    private readonly int[] _values;

    /// <param name="count">The number of lists.</param>
    /// <param name="entries">The values and the numbers of their lists, in any order. They are read twice.</param>
    internal IntLists(int count, IEnumerable<(int List, int Value)> entries)
    {
        _starts = new int[count + 1];
        foreach (var (list, _) in entries)
            _starts[list + 1]++;
        for (var list = 0; list < count; list++)
            _starts[list + 1] += _starts[list];

        _values = new int[_starts[count]];
        var next = _starts[..count];
        foreach (var (list, value) in entries)
            _values[next[list]++] = value;
    }

    internal ReadOnlySpan<int> this[int list] => _values.AsSpan(_starts[list].._starts[list + 1]);
}
