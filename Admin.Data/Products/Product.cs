using ProductPlatform.Catalogue;
using ProductPlatform.Messaging.Contracts;

namespace Admin.Data.Products;

public sealed class Product : RecordedColumns
{
    /// <summary>The maximum length of a title or an image, in Unicode code points.</summary>
    public const int MaxTextLength = ProductContent.MaxTextLength;

    /// <summary>The ID, which is never used for another product.</summary>
    public int Id { get; init; }

    /// <summary>The number of all likes: <see cref="InitialLikes"/> and the likes counted since.</summary>
    public ulong Likes { get; set; }

    /// <summary>The initial count. It is stored separately because no events exist for these likes.</summary>
    public ulong InitialLikes { get; init; }

    /// <summary>When the product was hidden, in UTC; null if it is visible.</summary>
    public DateTime? HiddenAt { get; set; }

    /// <summary>Increases with each change of the content or the visibility, so that consumers can ignore outdated events.</summary>
    public long Version { get; set; } = 1;
    public DateTime CreatedAt { get; init; }

    /// <summary>The UTC time of the last change of the content or the visibility.</summary>
    public DateTime UpdatedAt { get; set; }

    /// <summary>The unique form of the SKU. See <see cref="SkuKeys.From"/>.</summary>
    public string? SkuKey { get; private set; }

    public bool IsHidden => HiddenAt is not null;

    public ProductSnapshot ToSnapshot() => new(Id, Content, IsHidden, Likes) { Version = Version, CreatedAt = CreatedAt };

    public ProductSnapshot ToSnapshot(string? note) =>
        new(Id, Content, IsHidden, Likes)
        {
            Version = Version,
            CreatedAt = CreatedAt,
            Private = new PrivateValues(note, Deal),
        };

    internal static Product Create(ProductContent content, ulong initialLikes, DateTime now, bool isHidden = false, int id = 0)
    {
        var product = new Product
        {
            Id = id,
            Likes = initialLikes,
            InitialLikes = initialLikes,
            HiddenAt = isHidden ? now : null,
            CreatedAt = now,
            UpdatedAt = now,
            // A product that is added as sold wasn't sold now.
            DealPrice = content.Display.SoldOut ? content.Details.Price : null,
        };
        product.SetContent(content);
        return product;
    }

    /// <summary>Creates a deleted product again from its history, whose entries are sorted from oldest to newest.</summary>
    internal static Product Restore(IReadOnlyList<ProductRevision> history, DateTime now)
    {
        var deletion = history[^1];
        deletion.CompleteDetails(history);
        var product = new Product
        {
            Id = deletion.ProductId,
            Members = history.Aggregate(MemberSet.None, (members, entry) => members.Union(entry.Members)),
            Likes = deletion.Likes,
            InitialLikes = deletion.InitialLikes,
            HiddenAt = deletion.Hidden ? now : null,
            Version = ProductVersions.Next(deletion.Version),
            CreatedAt = history.FirstOrDefault(entry => entry.Kind == RevisionKind.Created)?.ChangedAt ?? now,
            UpdatedAt = now,
            Deal = deletion.Deal,
        };
        product.SetContent(deletion.Content);
        return product;
    }

    /// <summary>Sets the content and the columns that follow from it.</summary>
    /// <exception cref="InvalidAttributesException">Main would refuse the attributes. Changes of several names can add up to that.</exception>
    internal void SetContent(ProductContent content)
    {
        var attributes = content.Details.Attributes;
        if (!attributes.Equals(Content.Details.Attributes) && AttributeRules.Check(attributes) is { } fault)
            throw new InvalidAttributesException(content.Title, fault);

        Content = content;
        AddMembers(MemberSet.FindFilled(content));
        SkuKey = Sku is null ? null : SkuKeys.From(Sku);
    }

    internal void AddMembers(MemberSet members) => Members = Members.Union(members).WithRequired();

    /// <param name="earlier">The deal that returns if the availability changes; null to begin a new one.</param>
    internal void Change(ProductContent content, bool isHidden, DateTime now, Deal? earlier)
    {
        if (content.Display.GetAvailability() != Content.Display.GetAvailability())
            Deal = earlier ?? Deal.Follow(Content, content, now);
        SetContent(content);
        Version = ProductVersions.Next(Version);
        UpdatedAt = now;
        HiddenAt = isHidden ? HiddenAt ?? now : null;
    }
}
