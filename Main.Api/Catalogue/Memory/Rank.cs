using System.Runtime.InteropServices;
using ProductPlatform.Catalogue;

namespace Main.Api.Catalogue.Memory;

/// <summary>The place of a product in one order. A lower rank comes first.</summary>
/// <param name="Tie">The ID, which decides among equal values. It is negative if the newest product comes first.</param>
[StructLayout(LayoutKind.Sequential, Pack = 4)]
internal readonly record struct Rank(long Value, int Tie) : IComparable<Rank>
{
    private const long NotFeatured = 1L << 32;

    /// <summary>More than any time in microseconds.</summary>
    private const long AllTimes = 1L << 59;
    private const long NoPrice = 2 * AllTimes;
    private const long SoldOut = 4 * AllTimes;

    /// <summary>Makes every price a whole number (<see cref="Prices.Decimals"/>).</summary>
    private const decimal PriceFactor = 10_000;

    internal int Id => Math.Abs(Tie);

    public int CompareTo(Rank other) => Value == other.Value ? Tie.CompareTo(other.Tie) : Value.CompareTo(other.Value);

    internal static Rank From(Listing product, Sorting sort) =>
        sort switch
        {
            >= Sorting.PublishedThenSold when product.IsSoldOut => new(SoldOut + GetAge(product), -product.Id),
            Sorting.Newest => new(0, -product.Id),
            Sorting.MostLiked or Sorting.MostLikedThenSold => new(-(long)product.Likes, -product.Id),
            Sorting.Featured => new(product.Featured ?? NotFeatured, -product.Id),
            Sorting.Published or Sorting.PublishedThenSold => new(GetAge(product), -product.Id),
            Sorting.SoldOutLast => new(
                (product.Featured - 2 * AllTimes ?? GetAge(product)) + (product.IsSoldOut ? SoldOut : 0),
                -product.Id
            ),
            Sorting.LowestPrice or Sorting.LowestPriceThenSold when product.Price is { } price => new(ToWhole(price), product.Id),
            Sorting.HighestPrice or Sorting.HighestPriceThenSold when product.Price is { } price => new(-ToWhole(price), -product.Id),
            _ => new(NoPrice, -product.Id),
        };

    /// <summary>A client can send any numbers in a cursor.</summary>
    internal static Rank From(ProductPosition position, Sorting sort) =>
        From(
            new Listing
            {
                Id = Math.Max(0, position.Id),
                Likes = position.Likes,
                Price = position.Price is { } price ? Math.Clamp(price, -Prices.Max - 1, Prices.Max + 1) : null,
                Featured = position.Featured,
                IsSoldOut = position.PublishedAtIfSold is not null,
                PublishedAt = position.PublishedAtIfSold ?? position.PublishedAt,
            },
            sort
        );

    internal static long ToWhole(decimal price) => (long)(price * PriceFactor);

    /// <summary>Returns a negative number that is lower for a later publication; 0 if that isn't recorded.</summary>
    private static long GetAge(Listing product) => -product.PublishedAt.GetValueOrDefault().Ticks / TimeSpan.TicksPerMicrosecond;
}
