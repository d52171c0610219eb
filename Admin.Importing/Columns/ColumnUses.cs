namespace Admin.Importing.Columns;

/// <summary>Gives each column one destination: the one that the user has chosen, or else the first one that is proposed for it.</summary>
public sealed class ColumnUses
{
    private readonly IReadOnlyDictionary<int, ColumnUse> _chosen;
    private readonly IReadOnlyCollection<Destination> _switchedOff;
    private readonly Dictionary<int, ColumnUse> _byColumn = [];
    private readonly Dictionary<Destination, int[]> _columns = [];

    /// <param name="switchedOff">The destinations for which no column is proposed.</param>
    public ColumnUses(IReadOnlyDictionary<int, ColumnUse> chosen, IReadOnlyCollection<Destination> switchedOff)
    {
        _chosen = chosen;
        _switchedOff = switchedOff;
        foreach (var (column, use) in chosen.OrderBy(choice => choice.Key))
            Add(column, use);
    }

    /// <summary>Returns the columns of a destination: the chosen ones, and then the proposed ones in their order.</summary>
    public int[] GetColumns(Destination destination) => _columns.GetValueOrDefault(destination, []);

    public int? Find(Destination destination) => GetColumns(destination) is [var first, ..] ? first : null;

    public ColumnUse GetUse(int column) => _byColumn.GetValueOrDefault(column, ColumnUse.Unused);

    public bool IsUsed(int column) => GetUse(column).Destination != Destination.Unused;

    public bool IsChosen(int column) => _chosen.ContainsKey(column);

    /// <summary>Whether neither the user nor a proposal has decided about a column.</summary>
    public bool IsFree(int column) => !_byColumn.ContainsKey(column);

    internal void Propose(Destination destination, int? column) => Propose(destination, column is { } only ? [only] : Array.Empty<int>());

    internal void Propose(Destination destination, IEnumerable<int> columns)
    {
        if (_switchedOff.Contains(destination) || (!destination.TakesSeveral && Find(destination) is not null))
            return;

        foreach (var column in columns.Where(IsFree))
            Add(column, new ColumnUse(destination));
    }

    private void Add(int column, ColumnUse use)
    {
        _byColumn[column] = use;
        _columns[use.Destination] = [.. GetColumns(use.Destination), column];
    }
}
