using Microsoft.EntityFrameworkCore.Metadata;
using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

/// <summary>Adds history entries as copies of product rows. The server copies them, so no description is sent for it.</summary>
internal static class HistoryCopy
{
    /// <summary>Records the products as they are stored now.</summary>
    internal static Task CopyToHistoryAsync(
        this AdminDbContext db,
        IEnumerable<int> ids,
        RevisionKind kind,
        string actor,
        DateTime at,
        CancellationToken cancellationToken
    ) =>
        db.Database.ExecuteSqlRawAsync(
            CreateStatement(db, ids, "{0}, {1}, {2}", condition: "TRUE"),
            [kind.ToString(), actor, at],
            cancellationToken
        );

    /// <summary>Records the products that have no history, so that their next change can be undone.</summary>
    internal static Task CopyMissingOriginalsAsync(this AdminDbContext db, IEnumerable<int> ids, CancellationToken cancellationToken) =>
        db.Database.ExecuteSqlRawAsync(
            CreateStatement(
                db,
                ids,
                $"IF(updated_at = created_at, '{RevisionKind.Created}', '{RevisionKind.Updated}'), 'unknown user', updated_at",
                condition: "NOT EXISTS (SELECT 1 FROM product_history WHERE product_id = product.id)"
            ),
            cancellationToken
        );

    /// <param name="change">The kind, the actor and the time.</param>
    private static string CreateStatement(AdminDbContext db, IEnumerable<int> ids, string change, string condition)
    {
        var product = db.Products.EntityType;
        var shared = db
            .ProductHistory.EntityType.GetProperties()
            .Where(column => !column.IsPrimaryKey() && product.FindProperty(column.Name) is not null)
            .ToList();
        return $"""
            INSERT INTO product_history (product_id, hidden, kind, actor, changed_at, {string.Join(", ", shared.Select(GetName))})
            SELECT id, hidden_at IS NOT NULL, {change}, {string.Join(", ", shared.Select(GetValue))}
            FROM product FORCE INDEX (PRIMARY) WHERE id IN ({string.Join(", ", ids)}) AND {condition} ORDER BY id
            """;
    }

    private static string GetName(IProperty column) => column.GetColumnName();

    /// <summary>After a rollback, a product can have members of a later version, whose values this entry lacks.</summary>
    private static string GetValue(IProperty column) =>
        column.Name == nameof(RecordedColumns.HadOtherMembers) ? $"{GetName(column)} & {MemberSet.Known.Bits}" : GetName(column);
}
