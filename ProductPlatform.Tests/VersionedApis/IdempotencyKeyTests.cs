using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class IdempotencyKeyTests : IAsyncLifetime
{
    private const string Path = "/api/v2/products";
    private const string Vase = """{"title":"Vase","price":"19.90","sku":"V1","gallery":["/pictures/mug.svg"]}""";

    private static readonly (string, string) Key = ("Idempotency-Key", new string('k', 255));

    private readonly DashboardFixture _dashboard = new();
    private HttpClient _client = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        _client = await CreateClientAsync();
    }

    public async Task DisposeAsync()
    {
        _client.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task Concurrent_and_later_repetitions_get_the_first_response_and_add_nothing()
    {
        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => SendAsync()));
        await _client.ExpectAsync(200, "PATCH", Path + "/by-sku/V1", """{"title":"Jug"}""");

        var (answer, location, _) = Assert.Single(answers.Append(await SendAsync()).Distinct());
        Assert.Equal(201, answer.Status);
        Assert.Equal($"{Path}/{(await _dashboard.QueryAsync(db => db.Products.SingleAsync())).Id}", location);

        async Task<(Answer, string?, string)> SendAsync()
        {
            using var response = await Answer.SendAsync(_client, "POST", Path, Vase, headers: Key);
            return (await Answer.FromAsync(response), response.Headers.Location?.OriginalString, response.Headers.ETag!.Tag);
        }
    }

    [Theory]
    [InlineData("Vase", "Jug")]
    [InlineData("19.90", "19.95")]
    [InlineData("mug.svg", "lamp.svg")]
    [InlineData("{", """{"visible":false,""")]
    public async Task The_same_key_with_another_body_is_refused(string part, string other)
    {
        await _client.ExpectAsync(201, "POST", Path, Vase, Key);

        await _client.ExpectAsync(422, "POST", Path, Vase.Replace(part, other, StringComparison.Ordinal), Key);

        Assert.Equal(1, await CountAsync());
    }

    [Fact]
    public async Task A_refused_request_leaves_its_key_unused()
    {
        await _client.ExpectAsync(201, "POST", Path, Vase);
        await _client.ExpectAsync(400, "POST", Path, """{"title":""}""", Key);
        await _client.ExpectAsync(409, "POST", Path, Vase, Key);

        await _client.ExpectAsync(201, "POST", Path, """{"title":"Jug"}""", Key);

        Assert.Equal(2, await CountAsync());
    }

    [Fact]
    public async Task Keys_differ_by_case_and_by_token_even_if_the_tokens_have_one_name()
    {
        const string jug = """{"title":"Jug"}""";
        using var other = await CreateClientAsync();

        await _client.ExpectAsync(201, "POST", Path, jug, Key);
        await _client.ExpectAsync(201, "POST", Path, jug, (Key.Item1, Key.Item2.ToUpperInvariant()));
        await other.ExpectAsync(201, "POST", Path, jug, Key);

        Assert.Equal(3, await CountAsync());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(256)]
    public async Task An_empty_or_too_long_key_is_refused(int length)
    {
        var problem = await _client.ExpectAsync(400, "POST", Path, Vase, (Key.Item1, new string('k', length)));

        Assert.Equal("Send an Idempotency-Key of 1 to 255 characters, such as a UUID.", $"{problem["detail"]}");
        Assert.Equal(0, await CountAsync());
    }

    private Task<int> CountAsync() => _dashboard.QueryAsync(db => db.Products.CountAsync());

    private async Task<HttpClient> CreateClientAsync()
    {
        var client = _dashboard.App.NewClient();
        client.DefaultRequestHeaders.Authorization = new("Bearer", await _dashboard.App.CreateTokenAsync("products:write"));
        return client;
    }
}
