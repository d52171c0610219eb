namespace Admin.Data.Products;

/// <summary>Derives from the history in which order the shop has first shown its products. Only Main stores those times.</summary>
public static class PublicationOrder
{
    /// <summary>Returns the IDs of all products. One that was never shown, or whose first entry has expired, counts from its creation.</summary>
    public static Task<List<int>> ListLatestPublishedFirstAsync(this AdminDbContext db, CancellationToken cancellationToken) =>
        db
            .Database.SqlQuery<int>(
                $"""
                SELECT product.id AS Value
                FROM product
                LEFT JOIN (
                    SELECT product_id, MIN(IF(hidden, NULL, changed_at)) AS shown_at, MIN(IF(hidden, NULL, id)) AS entry
                    FROM product_history
                    GROUP BY product_id
                    HAVING MAX(kind = {nameof(RevisionKind.Created)})
                ) AS history ON history.product_id = product.id
                ORDER BY COALESCE(history.shown_at, product.created_at) DESC, history.entry DESC, product.id DESC
                """
            )
            .ToListAsync(cancellationToken);
}
