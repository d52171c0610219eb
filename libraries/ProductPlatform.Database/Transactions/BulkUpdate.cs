using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Transactions;

/// <summary>
/// Writes the changed values of many untracked entities with one statement. EF Core would need one for each entity. The key must be an
/// <see cref="int"/>. Lock the rows when you read them.
/// </summary>
public sealed class BulkUpdate<T>(DbContext db)
    where T : class
{
    private readonly IEntityType _type = db.Model.FindEntityType(typeof(T))!;
    private readonly IProperty[] _columns = [.. db.Model.FindEntityType(typeof(T))!.GetProperties()];
    private readonly OrderedDictionary<T, object?[]> _stored = new(ReferenceEqualityComparer.Instance);

    /// <summary>Call it before the first change of an entity. Further calls have no effect.</summary>
    public void Remember(T entity)
    {
        if (!_stored.ContainsKey(entity))
            _stored.Add(entity, ReadValues(entity));
    }

    /// <summary>Writes the values that differ from the remembered ones, and forgets the entities. Call it in a transaction.</summary>
    public async Task SaveAsync(CancellationToken cancellationToken)
    {
        var key = _type.FindPrimaryKey()!.Properties.Single();
        var all = _stored.Select(pair => new Row((int)RowParameters.Read(key, pair.Key)!, pair.Value, ReadValues(pair.Key)));
        foreach (var rows in all.Chunk(RowParameters.MaxRows))
        {
            var parameters = new RowParameters();
            var id = key.GetColumnName();
            var assignments = Enumerable.Range(0, _columns.Length).Select(column => Assign(column, id, rows, parameters)).OfType<string>();
            if (string.Join(", ", assignments) is not { Length: > 0 } changes)
                continue;

            var ids = string.Join(", ", rows.Select(row => row.IdText));
            var statement = $"UPDATE {_type.GetTableName()} FORCE INDEX (PRIMARY) SET {changes} WHERE {id} IN ({ids})";
            await db.Database.ExecuteSqlRawAsync(statement, parameters.Values, cancellationToken);
        }

        _stored.Clear();
    }

    /// <summary>Returns null if no row has changed in this column.</summary>
    private string? Assign(int column, string id, Row[] rows, RowParameters parameters)
    {
        var changed = Array.FindAll(rows, row => !Equals(row.Before[column], row.After[column]));
        if (changed is not [var first, ..])
            return null;

        var name = _columns[column].GetColumnName();
        if (Array.TrueForAll(rows, row => Equals(row.After[column], first.After[column])))
            return $"{name} = {parameters.Add(first.After[column])}";

        var cases = changed.Select(row => $"WHEN {row.IdText} THEN {parameters.Add(row.After[column])}");
        return $"{name} = CASE {id} {string.Join(' ', cases)} ELSE {name} END";
    }

    private object?[] ReadValues(T entity) => Array.ConvertAll(_columns, column => RowParameters.Read(column, entity));

    private sealed record Row(int Id, object?[] Before, object?[] After)
    {
        internal string IdText { get; } = Id.ToString(System.Globalization.CultureInfo.InvariantCulture);
    }
}
