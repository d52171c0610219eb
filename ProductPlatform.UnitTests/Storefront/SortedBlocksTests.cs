using Main.Api.Catalogue.Memory;

namespace ProductPlatform.UnitTests.Storefront;

public sealed class SortedBlocksTests
{
    private const int Range = 3000;

    [Theory]
    [InlineData(3)]
    [InlineData(100)]
    [InlineData(Range)]
    public void Each_version_equals_a_sorted_set_whatever_changes_follow(int maxChanges)
    {
        var random = new Random(maxChanges);
        SortedSet<int> expected = [];
        var blocks = SortedBlocks<int>.Empty;
        List<(int[] Items, SortedBlocks<int> Blocks)> versions = [];
        for (var step = 0; step < 100; step++)
        {
            // A run of neighbors empties and overfills whole blocks.
            var start = random.Next(Range);
            var changed = Enumerable
                .Range(0, random.Next(maxChanges))
                .Select(i => step % 2 == 0 ? random.Next(Range) : start + i)
                .ToHashSet();
            List<int> removed = [.. changed.Where(expected.Contains)];
            List<int> added = step % 5 == 3 ? [] : [.. changed.Except(removed)];
            blocks = blocks.With(removed, added);
            expected.ExceptWith(removed);
            expected.UnionWith(added);
            versions.Add(([.. expected], blocks));
        }

        foreach (var (items, version) in versions)
        {
            Assert.Equal(items.Length, version.Count);
            foreach (var index in (int[])[0, random.Next(items.Length + 1), items.Length, items.Length + 1])
                Assert.Equal(items.Skip(index), version.From(index));
            foreach (var item in random.GetItems([.. items, -1, random.Next(Range), 2 * Range], 20))
            {
                Assert.Equal(items.Contains(item) ? item : null, version.Find(item));
                Assert.Equal(items.Count(other => other <= item), version.CountUpTo(item));
            }
        }
    }
}
