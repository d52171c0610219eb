using System.Collections.Concurrent;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>The changes that were acknowledged at a certain time.</summary>
/// <param name="Edits">The number of the last edit by product.</param>
/// <param name="Likes">The likes by product and user.</param>
internal sealed record Acknowledged(IReadOnlyDictionary<int, int> Edits, IReadOnlyCollection<(int Product, int User)> Likes)
{
    /// <summary>
    /// Asserts that all acknowledged changes exist, that both databases have the same products, and that every like is counted once.
    /// </summary>
    internal async Task AssertNothingLostAsync(FullPlatform platform)
    {
        await platform.WaitUntilProductsMatchAsync();
        await Eventually.GetAsync(() => WronglyCountedAsync(platform.Scenario), wrong => wrong.Count == 0);
        await using var admin = platform.Scenario.OpenAdmin();
        await using var main = platform.Scenario.OpenMain();
        var titles = await admin.Products.ToDictionaryAsync(product => product.Id, product => product.Title);
        var likes = await main.Likes.Select(like => new { like.ProductId, like.UserId }).ToListAsync();

        Assert.NotEmpty(Edits);
        Assert.NotEmpty(Likes);
        Assert.Empty(await WronglyCountedAsync(platform.Scenario));
        // A product can have one more edit that was not acknowledged yet.
        Assert.DoesNotContain(Edits, edit => !titles.TryGetValue(edit.Key, out var title) || Traffic.ParseEdit(title) < edit.Value);
        Assert.Empty(Likes.Except(likes.Select(like => (like.ProductId, like.UserId!.Value))));
        Assert.Equal(0, await Scenario.OutboxDepthAsync(platform.Scenario.OpenMain()));
    }

    private static async Task<List<int>> WronglyCountedAsync(Scenario scenario)
    {
        await using var admin = scenario.OpenAdmin();
        await using var main = scenario.OpenMain();
        var stored = (await main.Likes.Select(like => like.ProductId).ToListAsync()).CountBy(id => id).ToDictionary();
        var counted = await admin
            .Products.Select(product => new { product.Id, Likes = product.Likes - product.InitialLikes })
            .ToListAsync();
        return [.. counted.Where(product => stored.GetValueOrDefault(product.Id) != (int)product.Likes).Select(product => product.Id)];
    }
}

/// <summary>Creates, edits and likes products without a pause and records the acknowledged changes.</summary>
internal sealed class Traffic : IAsyncDisposable
{
    private readonly FullPlatform _platform;
    private readonly CancellationTokenSource _stop = new();
    private readonly ConcurrentDictionary<int, int> _edits = new();
    private readonly ConcurrentDictionary<(int, int), bool> _likes = new();
    private readonly Task _clients;
    private int _users;

    private Traffic(FullPlatform platform)
    {
        _platform = platform;
        _clients = Task.WhenAll(Task.Run(ChangeAsync), Task.Run(LikeAsync));
    }

    internal Acknowledged Acknowledged => new(new Dictionary<int, int>(_edits), [.. _likes.Keys]);

    internal static Traffic Start(FullPlatform platform) => new(platform);

    internal static string Title(int edit) => $"edit {edit}";

    internal static int ParseEdit(string title) => int.Parse(title["edit ".Length..], System.Globalization.CultureInfo.InvariantCulture);

    /// <summary>Waits until this number of additional likes and edits is acknowledged.</summary>
    internal async Task WaitForMoreAsync(int count)
    {
        var (likes, edits) = (_likes.Count + count, _edits.Values.Sum() + count);
        await Eventually.IsTrueAsync(
            () => Task.FromResult((_likes.Count >= likes && _edits.Values.Sum() >= edits) || _clients.IsCompleted),
            "more changes are acknowledged"
        );
        if (_clients.IsFaulted)
            await _clients;
    }

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        await _clients;
        _stop.Dispose();
    }

    private async Task ChangeAsync()
    {
        List<int> products = [];
        for (var step = 0; !_stop.IsCancellationRequested; step++)
        {
            if (step % 4 == 0)
            {
                products.Add(await _platform.CreateProductAsync(Title(0), likes: 3));
                _edits[products[^1]] = 0;
                continue;
            }

            var product = products[step * 7 % products.Count];
            var edit = _edits[product] + 1;
            await _platform.ChangeAsync(store =>
                store.UpdateAsync(product, new(_ => new(Title(edit), "picture"), "test"), null, CancellationToken.None)
            );
            _edits[product] = edit;
        }
    }

    private async Task LikeAsync()
    {
        for (var step = 0; !_stop.IsCancellationRequested; step++)
        {
            var known = _edits.Keys.Order().ToList();
            if (known.Count == 0)
            {
                await Task.Yield();
                continue;
            }

            // Main may not have the newest product yet.
            var (product, user) = (known[step % known.Count], ++_users);
            if (await _platform.LikeAsync(product, user) == LikeOutcome.Liked)
                _likes[(product, user)] = true;
        }
    }
}
