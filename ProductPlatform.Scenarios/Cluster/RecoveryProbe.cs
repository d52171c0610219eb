using System.Text.Json;
using ProductPlatform.Scenarios.Traffic;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Fleets;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>Waits through the APIs until the platform works again after a fault.</summary>
internal sealed class RecoveryProbe(Fleet fleet) : IDisposable
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(250);
    private static readonly TimeSpan GiveUpAfter = TimeSpan.FromMinutes(3);

    // Without cookies, each like comes from a new visitor.
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseCookies = false });
    private int _product;

    /// <summary>Waits until a new product has reached Main, and its like has reached Admin.</summary>
    internal async Task WaitForEventsAsync()
    {
        _product = await CreateAsync(fleet.AdminApi[0]);
        await LikeAsync(fleet.MainApi[0]);
        await RepeatAsync(HttpMethod.Get, fleet.AdminApi[0], $"/api/products/{_product}", body => body.GetProperty("likes").GetInt32() > 0);
    }

    /// <summary>Waits until each replica of both APIs has stored a change. It needs an earlier <see cref="WaitForEventsAsync"/>.</summary>
    internal Task WaitForWritesAsync() => Task.WhenAll([.. fleet.AdminApi.Select(CreateAsync), .. fleet.MainApi.Select(LikeAsync)]);

    /// <summary>Waits until each process has reported this status.</summary>
    internal Task WaitForHealthAsync(string status) =>
        Task.WhenAll(
            fleet.All.Select(process =>
                RepeatAsync(HttpMethod.Get, process, "/health", body => body.GetProperty("status").ValueEquals(status))
            )
        );

    public void Dispose() => _http.Dispose();

    private async Task<int> CreateAsync(Replica api) =>
        (await RepeatAsync(HttpMethod.Post, api, "/api/products", _ => true)).GetProperty("id").GetInt32();

    private Task LikeAsync(Replica api) =>
        RepeatAsync(HttpMethod.Post, api, $"/products/{_product}/like", body => body.GetProperty("liked").GetBoolean());

    private async Task<JsonElement> RepeatAsync(HttpMethod method, Replica process, string path, Predicate<JsonElement> isExpected)
    {
        JsonElement body = default;
        await Eventually.IsTrueAsync(
            async () =>
            {
                using var request = new HttpRequestMessage(method, new Uri(process.Address, path));
                request.Content =
                    method == HttpMethod.Post ? JsonContent.Create(new { title = "Probe", image = TestCatalogue.Image }) : null;
                using var response = await _http.SendAsync(request);
                body = await response.Content.ReadFromJsonAsync<JsonElement>();
                return response.IsSuccessStatusCode && isExpected(body);
            },
            $"{process.Name} answers {method} {path} as expected",
            GiveUpAfter,
            Interval
        );
        return body;
    }
}
