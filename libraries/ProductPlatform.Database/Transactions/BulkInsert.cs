using System.Text;
using Microsoft.EntityFrameworkCore.Metadata;

namespace ProductPlatform.Database.Transactions;

/// <summary>Writes many rows with one statement. EF Core would write them one by one, because it reads the result of each.</summary>
public static class BulkInsert
{
    /// <summary>Inserts the added entities of this type, and removes them from the context. Call it in a transaction.</summary>
    public static async Task InsertAddedAsync<T>(this DbContext db, CancellationToken cancellationToken)
        where T : class
    {
        var added = db.ChangeTracker.Entries<T>().Where(entry => entry.State == EntityState.Added).ToList();
        await db.InsertAsync([.. added.Select(entry => entry.Entity)], cancellationToken);
        added.ForEach(entry => entry.State = EntityState.Detached);
    }

    /// <summary>Inserts entities, and sets their IDs if the database generates them. The context doesn't track them.</summary>
    public static async Task InsertAsync<T>(this DbContext db, IReadOnlyCollection<T> entities, CancellationToken cancellationToken)
        where T : class
    {
        var type = db.Model.FindEntityType(typeof(T))!;
        var id = type.FindPrimaryKey()!.Properties.Single();
        var isGenerated = id.ValueGenerated != ValueGenerated.Never;
        var columns = type.GetProperties().Where(property => property != id || !isGenerated).ToList();
        foreach (var rows in entities.Chunk(RowParameters.MaxRows))
        {
            // A statement with a list of rows gets consecutive IDs, also while others insert (InnoDB, "simple inserts").
            var (statement, parameters) = CreateStatement(type.GetTableName()!, columns, rows);
            var ids = await db.ReadRowsAsync(
                $"{statement}; SELECT CAST(LAST_INSERT_ID() AS SIGNED), CAST(@@auto_increment_increment AS SIGNED)",
                parameters,
                reader => (First: reader.GetInt64(0), Step: reader.GetInt64(1)),
                cancellationToken
            );
            for (var row = 0; isGenerated && row < rows.Length; row++)
                id.PropertyInfo!.SetValue(rows[row], Convert.ChangeType(ids[0].First + row * ids[0].Step, id.ClrType, null));
        }
    }

    private static (string Statement, IEnumerable<object> Parameters) CreateStatement(string table, List<IProperty> columns, object[] rows)
    {
        var parameters = new RowParameters();
        var statement = new StringBuilder($"INSERT INTO {table} (")
            .AppendJoin(", ", columns.Select(column => column.GetColumnName()))
            .Append(") VALUES ");
        for (var row = 0; row < rows.Length; row++)
        {
            var values = columns.Select(column => parameters.Add(RowParameters.Read(column, rows[row])));
            statement.Append(row == 0 ? "(" : ", (").AppendJoin(", ", values).Append(')');
        }

        return (statement.ToString(), parameters.Values);
    }
}
