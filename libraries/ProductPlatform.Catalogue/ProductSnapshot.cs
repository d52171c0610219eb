namespace ProductPlatform.Catalogue;

/// <summary>A stored product as imports and exports see it, without its entity.</summary>
public sealed class ProductSnapshot(int id, ProductContent content, bool isHidden, ulong likes)
{
    public int Id => id;

    public ProductContent Content => content;

    public bool IsHidden => isHidden;

    public ulong Likes => likes;

    public long Version { get; init; }

    public DateTime CreatedAt { get; init; }

    /// <summary>Only an export reads the note.</summary>
    public PrivateValues Private { get; init; } = PrivateValues.None;
}
