using System.Text.Json.Serialization;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>The orders of the catalogue. In both orders by price, products without a price come last.</summary>
internal enum Sorting
{
    /// <summary>The highest ID first.</summary>
    Newest,
    MostLiked,
    LowestPrice,
    HighestPrice,

    /// <summary>The featured products by their place, then all others. Products with the same place are sorted like the others: the newest first.</summary>
    Featured,

    /// <summary>How the shop's pages show <see cref="Newest"/>: by the first publication. Products without that time follow by their IDs.</summary>
    Published,

    /// <summary>How the shop's pages show <see cref="Featured"/>: the others as in <see cref="Published"/>, and all sold-out products last.</summary>
    SoldOutLast,

    // A shop of single pieces ends each order with the sold ones, the newest first, because their prices are hidden.
    PublishedThenSold,
    MostLikedThenSold,
    LowestPriceThenSold,
    HighestPriceThenSold,
}

/// <summary>The place of a product in every order of the API. A list can continue after it, even if the product is deleted.</summary>
internal sealed record ProductPosition(int Id, int Likes, decimal? Price)
{
    /// <summary>Only the orders that begin with the featured products set it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Featured { get; init; }

    /// <summary>Only the orders that end with the sold pieces set it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTime? PublishedAtIfSold { get; init; }

    /// <summary>Only the order <see cref="Sorting.SoldOutLast"/> sets it.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public DateTime? PublishedAt { get; init; }

    /// <summary>The index of the product's group among the results of a search. Each group is sorted by itself.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public int Group { get; init; }
}

/// <summary>Converts the values of the URL parameter <c>sort</c>.</summary>
internal static class ProductOrder
{
    internal static string ToKey(this Sorting sort) =>
        sort switch
        {
            Sorting.Newest => "newest",
            Sorting.MostLiked => "likes",
            Sorting.LowestPrice => "price",
            Sorting.HighestPrice => "-price",
            _ => "featured",
        };

    /// <summary>Returns the order of the API. The place of a sold piece must not reveal its price.</summary>
    internal static Sorting ForApi(this Sorting sort, ShopIdentity shop) =>
        sort is Sorting.LowestPrice or Sorting.HighestPrice ? sort.ForPages(shop) : sort;

    /// <summary>Returns the order of the shop's pages.</summary>
    internal static Sorting ForPages(this Sorting sort, ShopIdentity shop) =>
        sort switch
        {
            Sorting.Newest when shop.SinglePieces => Sorting.PublishedThenSold,
            Sorting.MostLiked when shop.SinglePieces => Sorting.MostLikedThenSold,
            Sorting.LowestPrice when shop.SinglePieces => Sorting.LowestPriceThenSold,
            Sorting.HighestPrice when shop.SinglePieces => Sorting.HighestPriceThenSold,
            Sorting.Newest => Sorting.Published,
            Sorting.Featured => Sorting.SoldOutLast,
            _ => sort,
        };

    /// <returns>Null for an unknown key.</returns>
    internal static Sorting? Parse(string? key) =>
        Enum.GetValues<Sorting>().Where(sort => sort.ToKey() == key).Cast<Sorting?>().FirstOrDefault();
}
