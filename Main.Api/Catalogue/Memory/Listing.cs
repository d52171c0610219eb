using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>What the lists need to know of a product in the shop. Listings are sorted by ID.</summary>
internal readonly record struct Listing : IComparable<Listing>
{
    internal required int Id { get; init; }

    internal int Likes { get; init; }

    internal decimal? Price { get; init; }

    internal int? Featured { get; init; }

    internal bool IsSoldOut { get; init; }

    /// <summary>Whether the product is neither sold out nor reserved.</summary>
    internal bool IsAvailable { get; init; }

    internal string? Category { get; init; }

    internal AttributeValue[] Attributes
    {
        get => field ?? [];
        init;
    }

    /// <inheritdoc cref="Product.ChangedAt"/>
    internal DateTime ChangedAt { get; init; }

    /// <inheritdoc cref="Product.PublishedAt"/>
    internal DateTime? PublishedAt { get; init; }

    /// <summary>The texts as <see cref="PackedContent"/>; null if they don't fit into the memory.</summary>
    internal byte[]? Content { get; init; }

    public int CompareTo(Listing other) => Id.CompareTo(other.Id);

    /// <summary>Groups the values only when they are enumerated, because most pages don't show them.</summary>
    internal IEnumerable<ProductAttribute> ListAttributes() =>
        Attributes.GroupBy(value => value.Name, value => value.Text, (name, values) => new ProductAttribute(name, [.. values]));

    /// <summary>Whether every filter treats both alike.</summary>
    internal bool IsFilteredLike(Listing other) =>
        (Price, IsSoldOut, IsAvailable, Category) == (other.Price, other.IsSoldOut, other.IsAvailable, other.Category)
        && Attributes.SequenceEqual(other.Attributes);

    internal ProductPosition GetPosition(Sorting sort, ShopIdentity shop) =>
        new(Id, Likes, Price is { } price && !shop.HidesPrice(IsSoldOut) ? Prices.Normalize(price) : null)
        {
            Featured = sort is Sorting.Featured or Sorting.SoldOutLast ? Featured : null,
            PublishedAtIfSold = IsSoldOut && sort >= Sorting.SoldOutLast ? PublishedAt.GetValueOrDefault() : null,
            PublishedAt = sort == Sorting.SoldOutLast ? PublishedAt : null,
        };
}
