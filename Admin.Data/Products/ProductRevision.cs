using ProductPlatform.Catalogue;

namespace Admin.Data.Products;

public enum RevisionKind
{
    Created,
    Updated,
    Deleted,
    Restored,
}

/// <summary>An entry of the product history: the product after a change or before its deletion, and the user who did it.</summary>
public sealed class ProductRevision : RecordedColumns
{
    public long Id { get; private set; }

    /// <summary>The position in the <see cref="ChangeFeed"/>; null until the feed is read.</summary>
    public long? FeedPosition { get; private set; }

    /// <summary>The ID of the product, which may have been deleted.</summary>
    public int ProductId { get; init; }
    public long Version { get; init; }
    public RevisionKind Kind { get; init; }

    /// <summary>Whether the product is hidden in the shop after the change.</summary>
    public bool Hidden { get; init; }

    /// <summary>The number of likes at that time. A restored product gets them back.</summary>
    public ulong Likes { get; init; }
    public ulong InitialLikes { get; init; }

    /// <summary>The name of the user, or the channel, such as <c>api</c> or <c>import</c>.</summary>
    public required string Actor { get; init; }
    public DateTime ChangedAt { get; init; }

    /// <summary>The members that this version knows and the entry doesn't contain.</summary>
    internal MemberSet MissingMembers => MemberSet.Known.Except(Members);

    /// <summary>A version neither changes nor records fields that it doesn't know. They keep the value of the last entry that has them.</summary>
    /// <param name="history">Other entries of the same product.</param>
    internal void CompleteDetails(IEnumerable<ProductRevision> history)
    {
        var missing = MissingMembers;
        foreach (var earlier in history.Where(entry => entry.Version < Version).OrderByDescending(entry => entry.Version))
        {
            Content = missing.Intersect(earlier.Members).Copy(earlier.Content, Content);
            missing = missing.Except(earlier.Members);
        }
    }
}
