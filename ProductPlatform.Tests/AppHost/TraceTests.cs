using System.Diagnostics;
using Aspire.Hosting.Testing;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.AppHost;

[Collection(PlatformTests.Name)]
public sealed class TraceTests(PlatformFixture platform)
{
    private readonly string _trace = ActivityTraceId.CreateRandom().ToHexString();

    [Fact]
    public async Task A_product_change_and_its_consumer_are_in_one_trace()
    {
        using var admin = Sender("admin-api");
        using var main = Sender("main-api");
        // A batch of several messages doesn't belong to the trace of one of them, so wait for the messages of other tests.
        await Eventually.IsTrueAsync(
            async () =>
                (await admin.GetFromJsonAsync<Created[]>("/api/products"))!.Length
                == (await main.GetFromJsonAsync<Created[]>("/flask/api/products"))!.Length,
            "Main has all products"
        );
        using var request = Traced(HttpMethod.Post, "/api/products");
        request.Content = JsonContent.Create(new { title = "Traced", image = "traced.png" });

        using var answer = await admin.SendAsync(request);
        answer.EnsureSuccessStatusCode();

        var spans = await SpansAsync("admin-api", "main-worker");
        Assert.Contains(spans, span => span.IsDatabase && span.Service == "admin-api");
        Assert.Contains(spans, span => span.IsDatabase && span.Service == "main-worker");
    }

    [Fact]
    public async Task A_like_the_user_request_and_the_count_are_in_one_trace()
    {
        using var admin = platform.Client("admin-api");
        using var main = Sender("main-api");
        using var created = await admin.PostAsJsonAsync("/api/products", new { title = "Liked", image = "liked.png" });
        var id = (await created.Content.ReadFromJsonAsync<Created>())!.Id;
        await Eventually.GetAsync(
            () => main.GetStringAsync("/flask/api/products"),
            list => list.Contains($"\"id\":{id},", StringComparison.Ordinal)
        );

        using var request = Traced(HttpMethod.Post, $"/flask/api/products/{id}/like");
        using var answer = await main.SendAsync(request);
        answer.EnsureSuccessStatusCode();

        var spans = await SpansAsync("main-api", "admin-api", "admin-worker");
        Assert.Contains(spans, span => span.IsDatabase && span.Service == "main-api");
        Assert.Contains(spans, span => span.IsDatabase && span.Service == "admin-api");
        Assert.Contains(spans, span => span.IsDatabase && span.Service == "admin-worker");
    }

    [Fact]
    public async Task Idle_background_loops_create_no_traces()
    {
        // When the trace of a request is available, each loop has run many times.
        await A_product_change_and_its_consumer_are_in_one_trace();

        using var dashboard = await platform.DashboardAsync();
        var roots = (await DashboardSpans.ReadAsync(dashboard, "spans?limit=10000")).Where(span => span.IsRoot).ToList();
        Assert.NotEmpty(roots);
        Assert.DoesNotContain(roots, span => span.IsDatabase || span.Source == "System.Net.Http");
    }

    // Don't propagate activities. Services of other tests in this process would add their own traces to the header.
    private HttpClient Sender(string service) =>
        new(new SocketsHttpHandler { ActivityHeadersPropagator = null }) { BaseAddress = platform.App.GetEndpoint(service, "http") };

    private HttpRequestMessage Traced(HttpMethod method, string path)
    {
        var request = new HttpRequestMessage(method, path);
        request.Headers.Add("traceparent", $"00-{_trace}-{ActivitySpanId.CreateRandom().ToHexString()}-01");
        return request;
    }

    /// <summary>
    /// Returns the spans of this test's trace from the Aspire dashboard, after each of these services has reported a database span.
    /// </summary>
    private async Task<List<DashboardSpan>> SpansAsync(params string[] services)
    {
        using var dashboard = await platform.DashboardAsync();
        return await Eventually.GetAsync(
            async () => (await DashboardSpans.ReadAsync(dashboard, "spans?limit=10000")).FindAll(span => span.Trace == _trace),
            spans => services.All(service => spans.Any(span => span.IsDatabase && span.Service == service))
        );
    }

    private sealed record Created(int Id);
}
