using System.Net;

namespace Ranking.Tests;

/// <summary>An owner who adds, renames, hides and deletes products, and five visitors who like them and take that back.</summary>
internal sealed class ShopLoad(HttpClient admin, Uri shop) : IDisposable
{
    private const int MaxProducts = 30;

    private readonly Random _random = new(1);
    private readonly List<int> _products = [];
    private readonly HashSet<(int Visitor, int Product)> _likes = [];

    /// <summary>Each client has its own cookie.</summary>
    private readonly HttpClient[] _visitors = [.. Enumerable.Range(0, 5).Select(_ => new HttpClient { BaseAddress = shop })];

    internal int Steps { get; private set; }

    internal async Task RunUntilAsync(Func<bool> isDone, CancellationToken cancellationToken)
    {
        using var timer = new PeriodicTimer(TimeSpan.FromMilliseconds(20));
        for (; !isDone() && await timer.WaitForNextTickAsync(cancellationToken); Steps++)
        {
            var step = _random.Next(20);
            if (_products.Count < 5 || (step < 2 && _products.Count < MaxProducts))
                await AddAsync(cancellationToken);
            else if (step < 7)
                await ChangeAsync(_products[_random.Next(_products.Count)], cancellationToken);
            else
                await ToggleLikeAsync(_random.Next(_visitors.Length), _products[_random.Next(_products.Count)], cancellationToken);
        }
    }

    /// <summary>Whether some of these products have likes of the visitors, and each has exactly those.</summary>
    internal bool HasLikes(List<Entry> products)
    {
        var own = products.FindAll(product => _products.Contains(product.Id));
        return own.Exists(product => product.Likes > 0)
            && own.TrueForAll(product => product.Likes == _likes.Count(like => like.Product == product.Id));
    }

    public void Dispose() => Array.ForEach(_visitors, visitor => visitor.Dispose());

    private async Task AddAsync(CancellationToken cancellationToken)
    {
        using var response = await admin.PostAsJsonAsync("/api/v2/products", new { title = $"Product {Steps}" }, cancellationToken);
        _products.Add((await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<Entry>(cancellationToken))!.Id);
    }

    private async Task ChangeAsync(int id, CancellationToken cancellationToken)
    {
        var path = $"/api/v2/products/{id}";
        var isDeleted = _random.Next(8) == 0 && _products.Remove(id);
        using var response = isDeleted
            ? await admin.DeleteAsync(path, cancellationToken)
            : await admin.PatchAsJsonAsync(path, new { title = $"Product {Steps}", visible = _random.Next(4) > 0 }, cancellationToken);
        response.EnsureSuccessStatusCode();
    }

    private async Task ToggleLikeAsync(int visitor, int id, CancellationToken cancellationToken)
    {
        var isLiked = _likes.Contains((visitor, id));
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/products/{id}/{(isLiked ? "unlike" : "like")}");
        request.Headers.Add("Accept", "application/json");
        using var response = await _visitors[visitor].SendAsync(request, cancellationToken);
        if (response.StatusCode == HttpStatusCode.TooManyRequests)
            return;

        // The shop refuses the like of a product that it doesn't show.
        var answer = await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<LikeAnswer>(cancellationToken);
        if (answer!.Liked == true)
            _likes.Add((visitor, id));
        else
            _likes.Remove((visitor, id));
    }

    private sealed record LikeAnswer(bool? Liked);
}
