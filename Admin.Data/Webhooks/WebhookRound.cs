using System.Runtime.CompilerServices;

namespace Admin.Data.Webhooks;

/// <summary>An event to send.</summary>
/// <param name="Data">Null for an event without data.</param>
/// <param name="Bookmark">For a change of a product, the place of the endpoint after it.</param>
public sealed record WebhookMessage(WebhookAttempt Attempt, object? Data = null, FeedBookmark? Bookmark = null)
{
    /// <summary>Whether an administrator has asked for it. It is then sent once, and delays no other event.</summary>
    public bool IsRequested => Attempt.Id != 0;

    /// <summary>Returns what a round keeps of a sent event. That excludes the product, which can be large.</summary>
    public WebhookMessage WithOutcome(WebhookAttempt attempt) => new(attempt, Data as LikesEventData, Bookmark);
}

/// <summary>
/// The claim of one process on an endpoint: it reads the next events, sends them in order, and saves how far it got. After a crash, the
/// claim expires, and the next round reads the same events (docs/contribute/decisions.md#webhooks-follow-the-list-of-changes).
/// </summary>
public sealed class WebhookRound
{
    /// <summary>The longest time that a receiver can get for its answer.</summary>
    public const string MaxTimeout = "00:00:15";

    private const int ClaimSeconds = 30;
    private const int PageSize = 500;

    /// <summary>Limits the events that a crash repeats.</summary>
    private const int MaxPages = 10;

    /// <summary>A request that starts within this time ends before the claim does.</summary>
    private static readonly TimeSpan SendingTime = TimeSpan.FromSeconds(10);

    private readonly AdminDbContext _db;
    private readonly TimeProvider _time;
    private readonly long _started;
    private readonly WebhookTotals _totals;
    private int _changesRead;
    private bool _hasMessages;
    private bool _hasNextPage;
    private FeedBookmark? _pageEnd;
    private FeedBookmark? _restart;
    private string? _currency;

    private WebhookRound(AdminDbContext db, TimeProvider time, long started, Webhook webhook)
    {
        _db = db;
        _time = time;
        _started = started;
        _totals = new WebhookTotals(db, webhook.Id);
        Webhook = webhook;
    }

    public Webhook Webhook { get; }

    public bool HasTime => _time.GetElapsedTime(_started) < SendingTime;

    /// <summary>Whether <see cref="ReadAsync"/> has returned all waiting events.</summary>
    public bool IsLast { get; private set; }

    private DateTime Now => _time.GetUtcNow().UtcDateTime;

    /// <returns>Null if another process has the endpoint, or if it is held or deleted.</returns>
    public static async Task<WebhookRound?> TryClaimAsync(AdminDbContext db, TimeProvider time, int id, CancellationToken cancellationToken)
    {
        var started = time.GetTimestamp();
        var claim = Guid.NewGuid();
        await db.Database.ExecuteSqlAsync(
            $"""
            UPDATE webhooks SET claim = {claim}, claimed_until = UTC_TIMESTAMP(6) + INTERVAL {ClaimSeconds} SECOND
            WHERE id = {id} AND NOT is_held AND (claimed_until IS NULL OR claimed_until < UTC_TIMESTAMP(6))
            """,
            cancellationToken
        );
        var webhook = await db.Webhooks.AsNoTracking().SingleOrDefaultAsync(row => row.Id == id && row.Claim == claim, cancellationToken);
        return webhook is null ? null : new WebhookRound(db, time, started, webhook);
    }

    /// <summary>Reads the likes of all products. Call it before <see cref="ReadAsync"/>, so that no total precedes its product.</summary>
    public Task CompareLikesAsync(CancellationToken cancellationToken) => _totals.CompareAllAsync(Now, announces: true, cancellationToken);

    /// <summary>Reads each page of events while the caller sends the one before. End the enumeration before any other call.</summary>
    public async IAsyncEnumerable<WebhookMessage> ReadAsync([EnumeratorCancellation] CancellationToken cancellationToken)
    {
        var messages = await ReadRequestsAsync(cancellationToken);
        if (Webhook.IsDue(Now))
            messages.AddRange(await ReadPageAsync(cancellationToken));

        for (var pages = 1; messages.Count > 0; pages++)
        {
            _hasMessages = true;
            var next = _hasNextPage && pages < MaxPages ? ReadPageAsync(cancellationToken) : Task.FromResult<List<WebhookMessage>>([]);
            try
            {
                foreach (var message in messages)
                    yield return message;
            }
            finally
            {
                messages = await next;
            }
        }
    }

    /// <summary>Saves the outcome and ends the claim. If another process has taken over, it saves nothing.</summary>
    /// <param name="sent">The first messages, with their finished attempts.</param>
    /// <returns>The endpoint as it is now; null if it is deleted.</returns>
    public Task<Webhook?> FinishAsync(IReadOnlyList<WebhookMessage> sent, CancellationToken cancellationToken) =>
        new WebhookStore(_db, _time).ChangeAsync(
            Webhook.Id,
            async stored =>
            {
                if (stored.Claim != Webhook.Claim)
                    return;

                stored.Claim = null;
                stored.ClaimedUntil = null;
                var delivered = sent.Where(message => message is { IsRequested: false, Attempt.IsDone: true }).ToList();
                Advance(stored, delivered);
                RecordOutcome(stored, sent);
                await _totals.MarkDeliveredAsync(
                    [.. delivered.Select(message => message.Data).OfType<LikesEventData>().Select(total => total.ProductId)],
                    cancellationToken
                );
                if (sent.Count > 0)
                    await KeepAttemptsAsync([.. sent.Select(message => message.Attempt)], cancellationToken);
            },
            cancellationToken
        );

    private async Task<List<WebhookMessage>> ReadPageAsync(CancellationToken cancellationToken)
    {
        var feed = new ChangeFeed(_db);
        var isFirst = _pageEnd is null;
        if (await feed.ReadAsync(_pageEnd ?? Webhook.Bookmark, PageSize, cancellationToken) is not { } page)
        {
            // The reset is stored first, so that each of its attempts has the same ID.
            _restart = await feed.FindEndAsync(cancellationToken);
            return [];
        }

        List<WebhookMessage> messages = [];
        if (isFirst && Webhook.ResetAt is { } reset)
            messages.Add(new WebhookMessage(WebhookAttempt.Create(Webhook, WebhookTypes.Reset, "reset", reset)));

        var wanted = page.Entries.Where(entry => Webhook.Wants(WebhookTypes.ByKind[entry.Kind])).ToList();
        foreach (var entry in wanted)
            messages.Add(CreateMessage(entry, await CreateDataAsync(entry.ProductId, entry.Product, cancellationToken)));

        _changesRead += wanted.Count;
        _pageEnd = page.Next;
        _hasNextPage = page.Entries.Count == PageSize;
        var wantsLikes = Webhook.Wants(WebhookTypes.LikesChanged);
        if (wantsLikes)
            await _totals.CompareAsync([.. wanted.Select(entry => entry.Product).OfType<Product>()], Now, cancellationToken);

        var totals = wantsLikes && !_hasNextPage ? await ReadTotalsAsync(cancellationToken) : [];
        IsLast = !_hasNextPage && totals.Count < PageSize;
        return [.. messages, .. totals];
    }

    private WebhookMessage CreateMessage(FeedEntry entry, ProductEventData data) =>
        new(
            WebhookAttempt.Create(Webhook, WebhookTypes.ByKind[entry.Kind], $"{entry.Position}", entry.ChangedAt, entry.ProductId),
            data,
            Webhook.Bookmark with
            {
                Position = entry.Position,
                Ticks = entry.ChangedAt.Ticks,
            }
        );

    private async ValueTask<ProductEventData> CreateDataAsync(int id, Product? product, CancellationToken cancellationToken)
    {
        _currency ??= (await StoredShop.ReadAsync(_db, cancellationToken)).Identity.Currency;
        return new ProductEventData(id, product is null ? null : ProductResponse.From(product), Url: null, ImageUrl: null, _currency);
    }

    private async Task<List<WebhookMessage>> ReadRequestsAsync(CancellationToken cancellationToken)
    {
        List<WebhookMessage> messages = [];
        var requests = _db
            .WebhookAttempts.AsNoTracking()
            .Where(row => row.WebhookId == Webhook.Id && row.SentAt == null)
            .OrderBy(row => row.Id);
        foreach (var request in await requests.ToListAsync(cancellationToken))
        {
            var product = await _db.Products.AsNoTracking().SingleOrDefaultAsync(row => row.Id == request.ProductId, cancellationToken);
            object? data = request switch
            {
                { ProductId: { } id, Type: WebhookTypes.LikesChanged } => new LikesEventData(id, product?.Likes ?? 0),
                { ProductId: { } id } => await CreateDataAsync(id, product, cancellationToken),
                _ => null,
            };
            messages.Add(new WebhookMessage(request, data));
        }

        return messages;
    }

    private async Task<List<WebhookMessage>> ReadTotalsAsync(CancellationToken cancellationToken)
    {
        var totals = await _totals.Waiting.OrderBy(total => total.WaitingSince).Take(PageSize).ToListAsync(cancellationToken);
        return totals.ConvertAll(total =>
        {
            var key = $"likes_{total.ProductId}_{total.Likes}";
            var attempt = WebhookAttempt.Create(Webhook, WebhookTypes.LikesChanged, key, total.ChangedAt, total.ProductId);
            return new WebhookMessage(attempt, new LikesEventData(total.ProductId, total.Likes));
        });
    }

    private void Advance(Webhook stored, List<WebhookMessage> delivered)
    {
        var bookmarks = delivered.Select(message => message.Bookmark).OfType<FeedBookmark>().ToList();
        var isPageDone = bookmarks.Count == _changesRead;
        stored.Bookmark = _restart ?? (isPageDone ? _pageEnd : bookmarks.LastOrDefault()) ?? stored.Bookmark;
        if (_restart is not null)
            stored.ResetAt = Now;
        else if (delivered is [{ Attempt.Type: WebhookTypes.Reset }, ..] && stored.ResetAt == Webhook.ResetAt)
            stored.ResetAt = null;
    }

    private void RecordOutcome(Webhook stored, IReadOnlyList<WebhookMessage> sent)
    {
        // The event that has failed can be gone, because its product was deleted or its type is no longer wanted.
        if (IsLast && !_hasMessages)
            stored.ForgetFailures();

        foreach (var message in sent.Where(message => !message.IsRequested || message.Attempt.IsGone))
        {
            // An administrator can have skipped the event while this attempt was running.
            if (message.Attempt.IsDone)
                stored.ForgetFailures();
            else if (message.IsRequested || message.Attempt.MessageId != stored.SkippedId)
                stored.AddFailure(message, Now);
        }
    }

    private async Task KeepAttemptsAsync(List<WebhookAttempt> attempts, CancellationToken cancellationToken)
    {
        var latest = attempts.TakeLast(WebhookAttempt.MaxKept).Select(attempt => attempt with { Id = 0 }).ToList();
        var replaced = await _db
            .WebhookAttempts.Where(row => row.WebhookId == Webhook.Id && row.SentAt != null)
            .OrderByDescending(row => row.Id)
            .Skip(WebhookAttempt.MaxKept - latest.Count)
            .Select(row => row.Id)
            .ToListAsync(cancellationToken);
        replaced.AddRange(attempts.Select(attempt => attempt.Id).Where(id => id != 0));
        await _db.WebhookAttempts.Where(row => replaced.Contains(row.Id)).ExecuteDeleteAsync(cancellationToken);
        await _db.InsertAsync(latest, cancellationToken);
    }
}
