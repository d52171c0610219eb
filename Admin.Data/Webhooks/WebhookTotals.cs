using Admin.Data.Insights;

namespace Admin.Data.Webhooks;

/// <summary>The total of likes that an endpoint knows, or gets next. Without a row, it is the product's initial likes.</summary>
internal sealed class WebhookTotal
{
    public int WebhookId { get; init; }
    public int ProductId { get; init; }
    public ulong Likes { get; init; }
    public DateTime ChangedAt { get; init; }

    /// <summary>Null after the delivery. A later total keeps this time, so that a popular product keeps its place in the queue.</summary>
    public DateTime? WaitingSince { get; init; }
}

/// <summary>Finds changed likes by comparing totals, so that a like writes nothing more, and a repaired count is announced too.</summary>
internal sealed class WebhookTotals(AdminDbContext db, int webhookId)
{
    internal IQueryable<WebhookTotal> Waiting =>
        Rows.Where(row => row.WaitingSince != null && db.Products.Any(product => product.Id == row.ProductId));

    private IQueryable<WebhookTotal> Rows => db.Set<WebhookTotal>().AsNoTracking().Where(row => row.WebhookId == webhookId);

    /// <summary>Begins with the current totals, and announces none of them.</summary>
    internal async Task StartAsync(DateTime now, CancellationToken cancellationToken)
    {
        await Rows.ExecuteDeleteAsync(cancellationToken);
        await CompareAllAsync(now, announces: false, cancellationToken);
    }

    internal async Task CompareAllAsync(DateTime now, bool announces, CancellationToken cancellationToken)
    {
        var changed = await db.ReadRowsAsync(
            """
            SELECT product.id, product.likes FROM product
            LEFT JOIN webhook_totals known ON known.webhook_id = {0} AND known.product_id = product.id
            WHERE product.likes <> IFNULL(known.likes, product.initial_likes)
            """,
            [webhookId],
            reader => (reader.GetInt32(0), reader.GetFieldValue<ulong>(1)),
            cancellationToken
        );
        await StoreAsync(changed, now, announces ? now : null, cancellationToken);
    }

    /// <summary>The event of a product has its total too. Without a record of it, a like that is removed afterward would go unnoticed.</summary>
    internal async Task CompareAsync(IReadOnlyList<Product> sent, DateTime now, CancellationToken cancellationToken)
    {
        if (sent.Count == 0)
            return;

        var ids = sent.Select(product => product.Id).ToList();
        var known = await Rows.Where(row => ids.Contains(row.ProductId))
            .ToDictionaryAsync(row => row.ProductId, row => row.Likes, cancellationToken);
        var changed = sent.Where(product => product.Likes != known.GetValueOrDefault(product.Id, product.InitialLikes));
        await StoreAsync(changed.Select(product => (product.Id, product.Likes)), now, now, cancellationToken);
    }

    internal Task MarkDeliveredAsync(List<int> ids, CancellationToken cancellationToken) =>
        ids.Count == 0
            ? Task.CompletedTask
            : Rows.Where(row => ids.Contains(row.ProductId))
                .ExecuteUpdateAsync(set => set.SetProperty(row => row.WaitingSince, (DateTime?)null), cancellationToken);

    private Task StoreAsync(
        IEnumerable<(int Id, ulong Likes)> totals,
        DateTime now,
        DateTime? waitingSince,
        CancellationToken cancellationToken
    ) =>
        SumRows.AddAsync(
            db,
            "webhook_totals (webhook_id, product_id, likes, changed_at, waiting_since)",
            "likes = VALUES(likes), changed_at = VALUES(changed_at), waiting_since = IFNULL(waiting_since, VALUES(waiting_since))",
            totals.Select(total => new object?[] { webhookId, total.Id, total.Likes, now, waitingSince }),
            cancellationToken
        );
}
