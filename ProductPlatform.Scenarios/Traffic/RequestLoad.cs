using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using ProductPlatform.Catalogue;
using ProductPlatform.Scenarios.Checking;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>Clients that change and like products through random replicas and record the responses.</summary>
/// <param name="adminApi">The addresses of the replicas of Admin.Api.</param>
/// <param name="mainApi">The addresses of the replicas of Main.Api.</param>
/// <param name="token">The token for <c>/api/v2</c>, which gets half of the changes.</param>
internal sealed class RequestLoad(IReadOnlyList<Uri> adminApi, IReadOnlyList<Uri> mainApi, string token, ChaosOptions options) : IDisposable
{
    /// <summary>The prefix of the titles of the clients' products. Each change has a different title.</summary>
    internal const string TitlePrefix = "client ";

    private readonly HttpClient _http = new() { Timeout = options.RequestTimeout };
    private readonly ConcurrentBag<string> _refusedTitles = [];
    private readonly ConcurrentDictionary<string, int> _responses = new();
    private readonly ConcurrentDictionary<int, ProductContent?> _acknowledged = new();
    private readonly ConcurrentDictionary<int, bool> _known = new();
    private readonly ConcurrentDictionary<int, int> _acceptedLikes = new();
    private readonly ConcurrentDictionary<int, int> _doubtfulLikes = new();
    private readonly ConcurrentDictionary<string, ConcurrentBag<TimeSpan>> _times = new();
    private readonly TaskCompletionSource _firstLikeAccepted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile string _phase = "";
    private int _changes;
    private int _failures;
    private int _wronglyNotFound;

    internal RequestLoad(Fleet fleet, string token, ChaosOptions options)
        : this([.. fleet.AdminApi.Select(api => api.Address)], [.. fleet.MainApi.Select(api => api.Address)], token, options) { }

    /// <summary>The visitors of the shop. They use the products of these clients, but are started separately.</summary>
    internal Visitors Visitors => field ??= new Visitors(() => _known.Keys, options);

    /// <summary>The number of requests by kind and response.</summary>
    internal IReadOnlyDictionary<string, int> Responses => _responses;

    /// <summary>The number of failed requests. A duplicate like gets 400, and a product that Main doesn't have yet gets 404.</summary>
    internal int Failures => _failures;

    /// <summary>The number of accepted likes by product.</summary>
    internal IReadOnlyDictionary<int, int> AcceptedLikes => _acceptedLikes;

    /// <summary>The number of likes by product that may be stored or not, because the response was lost, or 500, 502 or 504.</summary>
    internal IReadOnlyDictionary<int, int> DoubtfulLikes => _doubtfulLikes;

    /// <summary>The titles of the changes with the response 503, which promises that nothing was stored.</summary>
    internal IEnumerable<string> RefusedTitles => _refusedTitles;

    /// <summary>The number of successful product changes.</summary>
    internal int AcceptedChanges => _changes;

    /// <summary>
    /// The expected content of each product; null for a deleted one. Products whose last request has an unknown result are not included.
    /// Each product is changed by one client only.
    /// </summary>
    internal IReadOnlyDictionary<int, ProductContent?> Acknowledged => _acknowledged;

    /// <summary>Completes when the first like is accepted. By then a product has been copied to Main.</summary>
    internal Task FirstLikeAccepted => _firstLikeAccepted.Task;

    /// <summary>Starts a phase. Requests are counted and timed by phase.</summary>
    internal void Begin(string phase) => _phase = phase;

    /// <summary>Returns the response times of a phase, shortest first.</summary>
    internal IReadOnlyList<TimeSpan> Times(string phase) => [.. _times.GetValueOrDefault(phase, []).Order()];

    /// <summary>The number of changes with the response 404 although the product exists.</summary>
    internal int WronglyNotFoundChanges => _wronglyNotFound;

    internal Task RunAsync(CancellationToken stopping) =>
        Task.WhenAll(Enumerable.Range(0, options.Clients).Select(client => RunClientAsync(client, stopping)));

    /// <summary>
    /// Runs additional clients until <paramref name="stopping"/> is canceled. Some like and change a locked product, others change their
    /// own products.
    /// </summary>
    internal Task RunAtLockedProductAsync(int product, CancellationToken stopping) =>
        Task.WhenAll(
            Enumerable
                .Range(0, options.Clients)
                .Select(async client =>
                {
                    var random = options.RandomFor($"insisting client {client}");
                    List<int> mine = [];
                    for (var step = 0; !stopping.IsCancellationRequested; step++)
                    {
                        await (
                            (client % 3) switch
                            {
                                0 => LikeAsync(product, random, "like of a locked product"),
                                1 => UpdateLockedAsync(product, random),
                                _ => ChangeAsync(mine, $"{TitlePrefix}{client} beside product {product} step {step}", random),
                            }
                        );
                    }
                })
        );

    public void Dispose() => _http.Dispose();

    private async Task RunClientAsync(int client, CancellationToken stopping)
    {
        var random = options.RandomFor($"client {client}");
        List<int> mine = [];
        for (var step = 0; !stopping.IsCancellationRequested; step++)
        {
            await Task.Delay(options.ClientPause, CancellationToken.None);

            // Usually like products that Main already has. The event of a new product may not have arrived yet.
            var liked =
                mine.Count < 8 || random.Next(13) == 0 ? []
                : random.Next(20) > 0 && !_known.IsEmpty ? _known.Keys
                : _acknowledged.Where(product => product.Value is not null).Select(product => product.Key).ToList();
            if (liked.Count == 0)
                await ChangeAsync(mine, $"{TitlePrefix}{client} step {step}", random);
            else
                await LikeAsync(liked.ElementAt(random.Next(liked.Count)), random);
        }
    }

    private async Task ChangeAsync(List<int> mine, string title, Random random)
    {
        var choice = mine.Count < 8 ? 0 : random.Next(10);
        var withDetails = random.Next(2) == 0;
        if (choice < 2)
        {
            var creation = withDetails ? ProductWrite.PutBySku(sku: null, title, random) : ProductWrite.Create(title);
            var answer = await SendAsync(creation, random);
            RecordRefusal(answer, title);
            if (answer is { Status: HttpStatusCode.Created })
            {
                var id = JsonElement.Parse(answer.Body).GetProperty("id").GetInt32();
                mine.Add(id);
                RecordContent(id, creation.Expected);
            }

            return;
        }

        var product = mine[random.Next(mine.Count)];
        var delete = choice == 9;
        var write = _acknowledged[product]! switch
        {
            _ when delete => ProductWrite.Delete(product),
            var current when !withDetails => ProductWrite.Update(product, current, title),
            { Details.Sku: { } sku } when choice < 5 => ProductWrite.PutBySku(sku, title, random),
            _ => ProductWrite.Patch(product, title, random),
        };
        var change = await SendAsync(write, random);
        RecordRefusal(change, title);
        if (change is { Status: HttpStatusCode.OK or HttpStatusCode.Accepted or HttpStatusCode.NoContent })
        {
            RecordContent(product, write.Expected);
        }
        else
        {
            if (change is { Status: HttpStatusCode.NotFound })
                Interlocked.Increment(ref _wronglyNotFound);

            // The request may have been processed or not, so the product is not checked.
            _acknowledged.TryRemove(product, out _);
            mine.Remove(product);
        }

        if (delete)
            mine.Remove(product);
    }

    private Task<Reply?> UpdateLockedAsync(int product, Random random)
    {
        var write = ProductWrite.Update(product, ProductContent.Empty, "Changed while it was locked");
        return SendAsync(write with { Kind = "update of a locked product" }, random);
    }

    private Task<Reply?> SendAsync(ProductWrite write, Random random) =>
        SendAsync(write.Kind, write.Method, adminApi, write.Path, write.Body, random);

    private async Task LikeAsync(int product, Random random, string kind = "like")
    {
        var answer = await SendAsync(kind, HttpMethod.Post, mainApi, $"/flask/api/products/{product}/like", JsonContent.Create(0), random);
        switch (answer?.Status)
        {
            case HttpStatusCode.NotFound:
                _known.TryRemove(product, out _);
                break;
            case HttpStatusCode.OK:
                _known[product] = true;
                _acceptedLikes.AddOrUpdate(product, 1, (_, count) => count + 1);
                _firstLikeAccepted.TrySetResult();
                break;
            case null or HttpStatusCode.InternalServerError or HttpStatusCode.BadGateway or HttpStatusCode.GatewayTimeout:
                _doubtfulLikes.AddOrUpdate(product, 1, (_, count) => count + 1);
                break;
        }
    }

    private void RecordRefusal(Reply? reply, string title)
    {
        if (reply?.Status == HttpStatusCode.ServiceUnavailable)
            _refusedTitles.Add(title);
    }

    private void RecordContent(int product, ProductContent? content)
    {
        _acknowledged[product] = content;
        Interlocked.Increment(ref _changes);
    }

    /// <param name="body">
    /// The content. It is never null, because <see cref="HttpClient"/> repeats a request without content when its connection breaks.
    /// </param>
    private async Task<Reply?> SendAsync(
        string kind,
        HttpMethod method,
        IReadOnlyList<Uri> replicas,
        string path,
        HttpContent body,
        Random random
    )
    {
        var address = new Uri(replicas[random.Next(replicas.Count)], path);
        var started = Stopwatch.GetTimestamp();
        try
        {
            using var request = new HttpRequestMessage(method, address) { Content = body };
            if (path.StartsWith("/api/v2/", StringComparison.Ordinal))
                request.Headers.Authorization = new("Bearer", token);
            using var response = await _http.SendAsync(request);
            Count(kind, $"{(int)response.StatusCode}");
            _times.GetOrAdd(_phase, _ => []).Add(Stopwatch.GetElapsedTime(started));
            var reply = new Reply(response.StatusCode, await response.Content.ReadAsStringAsync());
            if (!response.IsSuccessStatusCode && reply.Status is not (HttpStatusCode.BadRequest or HttpStatusCode.NotFound))
                RecordFailure($"{(int)reply.Status} {reply.Body.ReplaceLineEndings(" ")}");
            if (reply.Status == HttpStatusCode.ServiceUnavailable)
                await PauseAsync(random);
            return reply;
        }
        catch (Exception failure) when (failure is HttpRequestException or SocketException or TaskCanceledException)
        {
            Count(kind, failure is TaskCanceledException ? "timeout" : "connection lost");
            RecordFailure($"{failure.Message} {failure.InnerException?.Message}");
            await PauseAsync(random);
            return null;
        }

        void RecordFailure(string result)
        {
            Interlocked.Increment(ref _failures);
            options.OnFailure?.Invoke($"{kind}, {method} {address}, after {Report.Seconds(Stopwatch.GetElapsedTime(started))}: {result}");
        }
    }

    /// <summary>Pauses before the next request, so that clients don't slow down the start of the service.</summary>
    private static Task PauseAsync(Random random) => Task.Delay(random.Next(50, 150));

    private void Count(string kind, string response) =>
        _responses.AddOrUpdate(_phase.Length == 0 ? $"{kind}: {response}" : $"{_phase}, {kind}: {response}", 1, (_, count) => count + 1);

    private sealed record Reply(HttpStatusCode Status, string Body);
}
