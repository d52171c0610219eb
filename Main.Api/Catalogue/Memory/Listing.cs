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

    internal string? Category { get; init; }

    /// <inheritdoc cref="Product.ChangedAt"/>
    internal DateTime ChangedAt { get; init; }

    /// <inheritdoc cref="Product.PublishedAt"/>
    internal DateTime? PublishedAt { get; init; }

    /// <summary>The texts as <see cref="PackedContent"/>; null if they don't fit into the memory.</summary>
    internal byte[]? Content { get; init; }

    public int CompareTo(Listing other) => Id.CompareTo(other.Id);

    internal ProductPosition GetPosition(Sorting sort, ShopIdentity shop) =>
        new(Id, Likes, Price is { } price && !shop.HidesPrice(IsSoldOut) ? Prices.Normalize(price) : null)
        {
            Featured = sort == Sorting.Featured ? Featured : null,
            PublishedAtIfSold = IsSoldOut && sort >= Sorting.PublishedThenSold ? PublishedAt.GetValueOrDefault() : null,
        };
}
