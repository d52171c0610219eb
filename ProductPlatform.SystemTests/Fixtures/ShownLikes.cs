using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Checks the number of likes on a product's page, which is shared and can lack the latest ones (docs/reference/shop.md#freshness).</summary>
internal static class ShownLikes
{
    private static readonly TimeSpan Timeout = TimeSpan.FromSeconds(10);

    public static Task WaitForShownLikesAsync(this Visitor shopper, int product, int likes) =>
        Eventually.IsTrueAsync(
            async () => (await shopper.ReadAsync($"/products/{product}")).Contains($"data-count>{likes}<", StringComparison.Ordinal),
            $"the page of product {product} shows {likes} likes",
            Timeout
        );
}
