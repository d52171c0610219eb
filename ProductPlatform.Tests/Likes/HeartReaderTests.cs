using Main.Data.Likes;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Likes;

public sealed class HeartReaderTests(MainApiFixture main) : IClassFixture<MainApiFixture>
{
    [Fact]
    public async Task Visitors_who_share_a_query_get_only_their_own_likes_and_the_latest_first()
    {
        await using var app = main.Start(main.Admin);
        var likes = app.Services.GetRequiredService<LikeStore>();
        var reader = app.Services.GetRequiredService<HeartReader>();
        int[] products = [await main.AddProductAsync(), await main.AddProductAsync(), await main.AddProductAsync()];
        var random = new Random(Seed: 1);
        var expected = Enumerable
            .Range(0, 40)
            .ToDictionary(_ => Guid.NewGuid(), number => products.OrderBy(_ => random.Next()).Take(number % 4).ToList());
        await Task.WhenAll(expected.Select(visitor => LikeAsync(visitor.Key, visitor.Value)));

        // Each visitor asks several times, and all of them need more than one query.
        List<Guid> asking = [.. expected.Keys, .. expected.Keys, .. expected.Keys];
        var answers = await Task.WhenAll(asking.Select(visitor => reader.ReadAsync(visitor, CancellationToken.None)));

        Assert.Equal(asking.Select(visitor => expected[visitor]), answers);

        async Task LikeAsync(Guid visitor, IEnumerable<int> latestFirst)
        {
            foreach (var product in latestFirst.Reverse())
                await likes.LikeAsync(product, visitor, CancellationToken.None);
        }
    }
}
