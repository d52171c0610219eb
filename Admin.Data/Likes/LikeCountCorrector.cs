using System.Text.Json;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;

namespace Admin.Data.Likes;

/// <summary>
/// Compares Admin's like counts with the likes in Main and corrects them. The inbox shows which likes have been applied. A correction adds
/// the missing messages to the inbox, so a message that arrives later is a duplicate. See
/// docs/contribute/decisions.md#repairs-bypass-the-broker.
/// </summary>
public sealed class LikeCountCorrector(AdminDbContext db, IOptions<MessagingOptions> options, TimeProvider time)
{
    /// <summary>A like has up to two IDs. MariaDB turns a list of 1,000 values into a subquery, which can't always use an index.</summary>
    public const int ChunkSize = 490;

    /// <summary>The maximum time between two statements of a reconcile. Reading a page of likes from Main takes less.</summary>
    public static readonly TimeSpan Silence = TimeSpan.FromSeconds(60);

    private readonly DatabaseLock _lock = new(db, "reconcile");
    private readonly Guid _run = Guid.CreateVersion7();
    private readonly InboxHorizon _horizon = new(options.Value, time);
    private readonly LikeRemover _remover = new(options, time);

    /// <summary>
    /// Acquires the right to reconcile this database. Two processes that correct the same difference would correct it twice. The lock
    /// excludes a second process on the same server. The nodes of a cluster don't share locks, so the fence lets only the process that
    /// started last make corrections.
    /// </summary>
    /// <returns>False if another reconcile is running.</returns>
    public async Task<bool> TryAcquireAsync(CancellationToken cancellationToken)
    {
        await _lock.OpenAsync(Silence, cancellationToken);
        if (!await _lock.AcquireAsync(TimeSpan.Zero, cancellationToken))
            return false;

        // The fence must be committed before the comparison starts.
        await db.Database.ExecuteSqlAsync(
            $"INSERT INTO reconcile_fence (id, run, corrections) VALUES (1, {_run}, 0) ON DUPLICATE KEY UPDATE run = {_run}, corrections = 0",
            cancellationToken
        );
        return true;
    }

    public async Task ReleaseAsync()
    {
        await _lock.ReleaseAsync(CancellationToken.None);
        await db.Database.CloseConnectionAsync();
    }

    /// <summary>Returns Admin's like count of each product. All statements of a repeatable-read transaction see the same state.</summary>
    public Task<Dictionary<int, ProductLikeCount>> GetCountsAsync(IQueryable<Product> products, CancellationToken cancellationToken) =>
        products
            .Select(product => new ProductLikeCount(
                product.Id,
                product.Title,
                (long)product.Likes - (long)product.InitialLikes,
                db.Set<ForeignLikeCount>().Where(foreign => foreign.ProductId == product.Id).Sum(foreign => foreign.Likes),
                product.CreatedAt
            ))
            .ToDictionaryAsync(count => count.ProductId, cancellationToken);

    /// <summary>Adds likes from Main to the counts of their products. Likes of products that Admin doesn't have are ignored.</summary>
    public async Task AddLikesAsync(
        IReadOnlyDictionary<int, ProductLikeCount> products,
        IReadOnlyList<MainLike> likes,
        CancellationToken cancellationToken
    )
    {
        var applied = await FindAppliedAsync(likes, cancellationToken);
        foreach (var like in likes)
        {
            if (!products.TryGetValue(like.ProductId, out var product))
                continue;

            var exists = like.Removal is null;
            var isCounted = IsApplied(like.Creation) && (like.Removal is null || !IsApplied(like.Removal));
            if (exists)
                product.InMain++;
            if (isCounted)
                product.Applied++;
            if (exists != isCounted)
                product.Missing.Add(like);
            if (!exists && !IsApplied(like.Creation) && !IsApplied(like.LastEvent))
                product.HasUnseenRemoval = true;
        }

        bool IsApplied(MainEvent message) => IsOld(message) || applied.Contains(message.MessageId!.Value);
    }

    /// <summary>Returns those of <paramref name="likes"/> whose last event is still not applied.</summary>
    public async Task<List<MainLike>> FindMissingAsync(IEnumerable<MainLike> likes, CancellationToken cancellationToken)
    {
        List<MainLike> missing = [];
        foreach (var chunk in likes.Chunk(ChunkSize))
        {
            var applied = await FindAppliedAsync(chunk, cancellationToken);
            missing.AddRange(chunk.Where(like => !applied.Contains(like.LastEvent.MessageId!.Value)));
        }

        return missing;
    }

    /// <summary>Corrects the count of a product. Messages of the <paramref name="lost"/> likes are ignored if they arrive later.</summary>
    /// <param name="drift">The product's <see cref="ProductLikeCount.Drift"/>.</param>
    /// <param name="lost">Likes whose last event is applied now, unless it has been applied in the meantime.</param>
    /// <param name="old">The result of <see cref="GetOldMessages"/> for all likes of the product.</param>
    public Task CorrectAsync(
        int productId,
        long drift,
        IReadOnlyList<MainLike> lost,
        IReadOnlyList<Guid> old,
        CancellationToken cancellationToken
    ) =>
        db.InTransactionAsync(
            async token =>
            {
                // This must be a write: if two nodes of a cluster both find their own run in the fence, the cluster rolls one transaction
                // back.
                var allowed = await db.Database.ExecuteSqlAsync(
                    $"UPDATE reconcile_fence SET corrections = corrections + 1 WHERE id = 1 AND run = {_run}",
                    token
                );
                if (allowed != 1)
                {
                    throw new InvalidOperationException(
                        "Another reconcile has started, so this one stopped. Wait for the other one to finish, then run reconcile again."
                    );
                }

                // Lock the product first, as the consumer does, so that the two wait for each other instead of deadlocking.
                var locked = db.Database.SqlQuery<int>($"SELECT id AS Value FROM product WHERE id = {productId} FOR UPDATE");
                if ((await locked.ToListAsync(token)).Count == 0)
                    return false;

                await MarkAppliedAsync(old, token);
                var likes = lost.Where(like => like.Removal is null).Select(like => like.MessageId!.Value);
                var change = await MarkAppliedAsync(likes, token) - drift;
                await db.Database.ExecuteSqlAsync(
                    $"UPDATE product SET likes = GREATEST(CAST(likes AS SIGNED) + {change}, CAST(initial_likes AS SIGNED)) WHERE id = {productId}",
                    token
                );
                await RemoveAsync(lost.Where(like => like.Removal is not null), token);
                await db.Set<ForeignLikeCount>().Where(foreign => foreign.ProductId == productId).ExecuteDeleteAsync(token);
                await db.CountChangeAsync(token);
                return true;
            },
            cancellationToken,
            new TransactionOptions { IdleTimeout = Silence }
        );

    /// <summary>Applies lost events as their consumers would. Like those, it needs neither the lock nor the fence.</summary>
    /// <returns>The number of events that had not been applied.</returns>
    public Task<int> DeliverAsync(int productId, IReadOnlyList<MainLike> lost, LikeCounter counter, CancellationToken cancellationToken) =>
        db.InTransactionAsync(
            async token =>
            {
                await LockedCounts.LockAsync(db, [productId], token);
                var likes = (int)
                    await MarkAppliedAsync(lost.Where(like => like.Removal is null).Select(like => like.MessageId!.Value), token);
                await counter.HandleAsync(db, [.. Enumerable.Repeat(new ProductLiked(productId), likes)], token);
                return likes + await RemoveAsync(lost.Where(like => like.Removal is not null), token);
            },
            cancellationToken,
            new TransactionOptions { LockTimeout = TimeSpan.FromSeconds(2), Retry = false }
        );

    /// <summary>
    /// Whether the inbox would have the last event of a like if it was applied. A like that is older than its product was counted by Django
    /// and imported with the product, or belongs to a product that Admin has lost in a restore.
    /// </summary>
    public bool WouldBeInInbox(MainLike like, ProductLikeCount product) =>
        !_horizon.IsOld(like.LastEvent.MessageId) && MessageIds.GetTime(like.LastEvent.MessageId) >= product.CreatedAt;

    /// <summary>
    /// Returns the messages of a like that count as applied only because of their age. If the count is wrong, one such message may never
    /// have been applied, and it is unknown which. A correction marks all of them as applied, so that none can be applied later.
    /// </summary>
    public IEnumerable<Guid> GetOldMessages(MainLike like, long drift) =>
        like switch
        {
            { MessageId: { } id, Removal.MessageId: { } removal } when IsOld(like.Removal) => [id, removal],
            { MessageId: { } id } when drift < 0 && IsOld(like.Creation) => [id],
            _ => [],
        };

    /// <summary>Whether an event counts as applied because its inbox row may have been deleted.</summary>
    private bool IsOld(MainEvent message) => !message.Waiting && _horizon.IsOld(message.MessageId);

    /// <summary>Applies lost removals as their consumer would. The product must be locked.</summary>
    private async Task<int> RemoveAsync(IEnumerable<MainLike> removed, CancellationToken cancellationToken)
    {
        var missing = await FindMissingAsync(removed, cancellationToken);
        foreach (var chunk in missing.Chunk(ChunkSize))
        {
            await MarkAppliedAsync(chunk.Select(like => like.LastEvent.MessageId!.Value), cancellationToken);
            await _remover.HandleAsync(
                db,
                [.. chunk.Select(like => new ProductUnliked(like.ProductId, like.MessageId!.Value))],
                cancellationToken
            );
            await db.SaveChangesAsync(cancellationToken);
        }

        return missing.Count;
    }

    private Task<HashSet<Guid>> FindAppliedAsync(IEnumerable<MainLike> likes, CancellationToken cancellationToken)
    {
        var ids = likes.SelectMany(like => new[] { like.MessageId, like.Removal?.MessageId }).OfType<Guid>().ToList();
        return db.Set<InboxMessage>()
            .Where(row => ids.Contains(row.MessageId))
            .Select(row => row.MessageId)
            .ToHashSetAsync(cancellationToken);
    }

    /// <returns>The number of messages that were not marked yet.</returns>
    private async Task<long> MarkAppliedAsync(IEnumerable<Guid> messages, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow().UtcDateTime;
        var marked = 0L;
        foreach (var chunk in messages.Chunk(ChunkSize))
        {
            var ids = JsonSerializer.Serialize(chunk);
            marked += await db.Database.ExecuteSqlAsync(
                $"""
                INSERT IGNORE INTO inbox (message_id, received_at)
                SELECT liked.id, {now} FROM JSON_TABLE({ids}, '$[*]' COLUMNS (id CHAR(36) PATH '$')) AS liked
                """,
                cancellationToken
            );
        }

        return marked;
    }
}
