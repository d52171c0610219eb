using System.Globalization;
using System.Net;
using System.Text;
using System.Text.Json.Nodes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>A request to a route of the service "admin" or "main".</summary>
internal sealed record ClientRequest(string Service, string Method, string Route, string? Body = null, string? Token = null);

internal sealed record RecordedCall(ClientRequest Request, ClientAnswer Answer);

/// <summary>A program that was written against a release: it calls what that release's OpenAPI documents describe, for a product of its own.</summary>
internal sealed class RecordedClient(HttpClient admin, HttpClient shop)
{
    private const string Product = """{"title": "Recorded kettle", "image": "/pictures/teapot.svg"}""";

    private static readonly ClientRequest Create = new("admin", "POST", "/api/products", Product);

    private static readonly ClientRequest[] Writes =
    [
        Create with
        {
            Body = "{}",
        },
        new("admin", "PUT", "/api/products/{id}", Product),
        new("admin", "PUT", "/api/products/{id}", """{"title": "", "likes": -1}"""),
        new("admin", "PUT", "/api/products/{id}/visibility", """{"visible": true}"""),
        new("admin", "POST", "/api/v2/products", "{}"),
        new("admin", "PATCH", "/api/v2/products/{id}", """{"title": "Recorded jug"}"""),
        new("main", "POST", "/flask/api/products/{id}/like"),
        new("admin", "DELETE", "/api/products/{id}"),
        new("admin", "GET", "/api/products/{id}"),
    ];

    /// <summary>Reads each described route, and then changes, likes and deletes the product.</summary>
    internal async Task<RecordedCall[]> RecordAsync()
    {
        ClientRequest[] described = [.. await ReadRoutesAsync("admin"), .. await ReadRoutesAsync("main")];
        var reads = described.Where(request => request.Method == "GET").Select(WithFixedDays);
        var writes = Writes.Where(request => described.Contains(request with { Body = null }));
        return await SendAsync([.. reads, .. writes]);
    }

    /// <summary>Repeats the calls, and returns what the client would miss in the answers.</summary>
    /// <param name="token">For the calls of <c>/api/v2</c> that the release has allowed without one. The changelog has this step.</param>
    internal async Task<string[]> ReplayAsync(RecordedCall[] recorded, string token)
    {
        var requests =
            from call in recorded.Skip(1)
            let wasAllowed = call.Answer.Status != HttpStatusCode.Unauthorized
            let needsToken = wasAllowed && call.Request.Route.StartsWith("/api/v2/", StringComparison.Ordinal)
            select call.Request with
            {
                Token = needsToken ? token : null,
            };
        var repeated = await SendAsync([.. requests]);
        return
        [
            .. from pair in recorded.Zip(repeated)
            from difference in pair.First.Answer.FindMissingIn(pair.Second.Answer)
            select $"{pair.First.Request}: {difference}",
        ];
    }

    /// <summary>By default, Insights has the last 30 days, which are empty when an older recording is repeated.</summary>
    private static ClientRequest WithFixedDays(ClientRequest request)
    {
        var today = DateOnly.FromDateTime(DateTime.UtcNow);
        return request.Route.Contains("/insights/", StringComparison.Ordinal)
            ? request with
            {
                Route = $"{request.Route}?from={today.AddDays(-29):O}&to={today:O}",
            }
            : request;
    }

    private async Task<IEnumerable<ClientRequest>> ReadRoutesAsync(string service)
    {
        var document = await GetHttp(service).GetFromJsonAsync<JsonObject>("/openapi/v1.json");
        return from path in document!["paths"]!.AsObject()
            from operation in path.Value!.AsObject()
            select new ClientRequest(service, operation.Key.ToUpperInvariant(), path.Key);
    }

    /// <summary>The first of the returned calls has created the product.</summary>
    private async Task<RecordedCall[]> SendAsync(ClientRequest[] requests)
    {
        List<RecordedCall> calls = [new(Create, await SendAsync(Create, id: 0))];
        var id = (int)calls[0].Answer.Body!["id"]!;
        await Eventually.IsTrueAsync(
            async () => (await shop.GetFromJsonAsync<JsonArray>("/flask/api/products"))!.Any(product => (int)product!["id"]! == id),
            "the shop has the client's product"
        );
        foreach (var request in requests)
        {
            var answer = await Eventually.GetAsync(
                () => SendAsync(request, id),
                answer => answer.Status != HttpStatusCode.ServiceUnavailable
            );
            calls.Add(new RecordedCall(request, answer));
        }

        return [.. calls];
    }

    /// <summary>Other parameters keep their names as values, so their routes answer that nothing was found.</summary>
    private async Task<ClientAnswer> SendAsync(ClientRequest request, int id)
    {
        var path = request.Route.Replace("{id}", id.ToString(CultureInfo.InvariantCulture), StringComparison.Ordinal);
        using var message = new HttpRequestMessage(new HttpMethod(request.Method), string.Concat(path.Split('{', '}')));
        message.Content = request.Body is null ? null : new StringContent(request.Body, Encoding.UTF8, "application/json");
        message.Headers.Authorization = request.Token is null ? null : new("Bearer", request.Token);
        using var response = await GetHttp(request.Service).SendAsync(message);
        return await ClientAnswer.ReadAsync(response);
    }

    private HttpClient GetHttp(string service) => service == "admin" ? admin : shop;
}
