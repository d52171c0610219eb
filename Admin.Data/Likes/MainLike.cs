namespace Admin.Data.Likes;

/// <summary>An event of Main.</summary>
/// <param name="MessageId">Null for an imported like, which has no event.</param>
/// <param name="Waiting">Whether Main has not yet published the event.</param>
public sealed record MainEvent(Guid? MessageId, bool Waiting);

/// <summary>A like in Main's database.</summary>
/// <param name="Removal">The event of its removal; null if the like still exists.</param>
public sealed record MainLike(long Id, int ProductId, Guid? MessageId, bool Waiting, MainEvent? Removal)
{
    public MainEvent Creation => new(MessageId, Waiting);

    /// <summary>The event that makes Admin agree with Main about this like.</summary>
    public MainEvent LastEvent => Removal ?? Creation;

    /// <summary>What <see cref="LastEvent"/> adds to Admin's count.</summary>
    public int Effect => Removal is null ? 1 : -1;
}

/// <summary>The like counts of a product in Main and in Admin.</summary>
/// <param name="Counted">Admin's count without the initial likes.</param>
/// <param name="Foreign">The <see cref="ForeignLikeCount"/>.</param>
public sealed record ProductLikeCount(int ProductId, string Title, long Counted, long Foreign, DateTime CreatedAt)
{
    public long InMain { get; internal set; }

    /// <summary>The number of Main's likes that Admin has applied, without those whose removal it has applied.</summary>
    public long Applied { get; internal set; }

    /// <summary>The likes whose last event Admin has not applied, because the message is delayed or lost.</summary>
    public List<MainLike> Missing { get; } = [];

    /// <summary>Whether the inbox has neither event of some removed like. A surplus can then be that like, whose row was deleted.</summary>
    public bool HasUnseenRemoval { get; internal set; }

    /// <summary>Whether Admin has applied all events, and has counted only these and the foreign likes.</summary>
    public bool IsExact => Missing.Count == 0 && Drift == Foreign && Drift >= 0;

    /// <summary>Whether the count is wrong in a way that no missing event and no other producer explains.</summary>
    public bool IsDoubtful => !HasCounted(Missing) && (Drift < 0 || (Drift > Foreign && HasUnseenRemoval));

    /// <summary>The error of the count. Likes whose messages are delayed don't change it.</summary>
    public long Drift => Counted - Applied;

    /// <summary>Whether the count is what the inbox says, with or without the foreign likes, which <c>reconcile</c> removes.</summary>
    private bool MatchesInbox => Drift == 0 || Drift == Foreign;

    /// <summary>Whether the count includes exactly these events although the inbox lacks them, for example because it was emptied.</summary>
    public bool HasCounted(IReadOnlyList<MainLike> missing) => !MatchesInbox && Drift - Foreign == missing.Sum(like => like.Effect);

    /// <summary>Whether the count leaves no room for any of these events. A count that is too low can include a removal, but no like.</summary>
    public bool HasNotCounted(IReadOnlyList<MainLike> missing) => MatchesInbox || (Drift < 0 && missing.All(like => like.Removal is null));
}
