using ProductPlatform.Bench.Measuring;

namespace ProductPlatform.UnitTests.Bench;

public sealed class VerdictTests
{
    [Theory]
    [InlineData(0.4, "Met", "Missed")]
    [InlineData(0.55, "Undecided", "Undecided")]
    [InlineData(0.65, "Undecided", "Undecided")]
    [InlineData(0.8, "Missed", "Met")]
    public void A_goal_within_the_rounds_is_undecided(double bound, string ofMinimum, string ofMaximum)
    {
        var variation = Variation.From([0.6, 0.7, 0.5, 0.6, 0.6]);

        Assert.Equal(ofMinimum, $"{Goal.AtLeast(bound).Judge(0.6, variation)}");
        Assert.Equal(ofMaximum, $"{Goal.AtMost(bound).Judge(0.6, variation)}");
    }

    /// <summary>The ranks follow from the binomial distribution with a probability of one half.</summary>
    [Theory]
    [InlineData(5, 1, 5)]
    [InlineData(12, 3, 10)]
    [InlineData(20, 6, 15)]
    public void With_many_rounds_the_variation_leaves_out_the_extremes(int rounds, int low, int high) =>
        Assert.Equal(new Variation(low, high), Variation.From(Enumerable.Range(1, rounds).Reverse().Select(rank => (double)rank)));
}
