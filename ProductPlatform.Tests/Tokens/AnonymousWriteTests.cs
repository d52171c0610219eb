namespace ProductPlatform.Tests.Tokens;

/// <summary>Tests which clients may write without a token.</summary>
public sealed class AnonymousWriteTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private const string Product = """{"title":"Changed","image":"i"}""";
    private static readonly (string, string)[] Production = [("environment", "Production"), ("SECRET_NAME", "")];

    [Theory]
    [InlineData("Origin", "https://other.example", "Cors:Origins")]
    [InlineData("Origin", "http://localhost:9", "Cors:Origins")]
    [InlineData("Origin", "null", "Cors:Origins")]
    [InlineData("Sec-Fetch-Site", "cross-site", "Cors:Origins")]
    [InlineData("Host", "other.example", "localhost")]
    [InlineData("Host", "localhost.other.example", "localhost")]
    public async Task A_page_of_another_site_changes_nothing_and_is_told_why(string header, string value, string cause)
    {
        var id = await admin.CreateProductAsync("Jug");
        var before = await admin.Http.GetStringAsync("/api/products");
        (string Method, string Path)[] writes =
        [
            ("POST", "/api/products"),
            ("PUT", $"/api/products/{id}"),
            ("PUT", $"/api/products/{id}/visibility"),
            ("DELETE", $"/api/products/{id}"),
            ("POST", "/api/pictures"),
            ("POST", "/api/v2/products"),
            ("PATCH", $"/api/v2/products/{id}"),
            ("DELETE", $"/api/v2/products/{id}"),
        ];

        foreach (var (method, path) in writes)
        {
            var answer = await Answer.GetAsync(admin.Http, method, path, Product, headers: (header, value));
            Assert.Equal(401, answer.Status);
            Assert.Contains(cause, answer.Body, StringComparison.Ordinal);
        }

        Assert.Equal(before, await admin.Http.GetStringAsync("/api/products"));
    }

    [Fact]
    public async Task The_own_page_and_a_foreign_page_with_a_token_can_write()
    {
        var own = admin.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);
        var token = await admin.App.CreateTokenAsync("products:write");

        Assert.Equal(201, await CreateAsync(admin.Http, ("Origin", own), ("Sec-Fetch-Site", "same-origin")));
        Assert.Equal(201, await CreateAsync(admin.Http, ("Host", "[::1]:8000")));
        Assert.Equal(201, await CreateAsync(admin.Http, ("Origin", "https://other.example"), ("Authorization", $"Bearer {token}")));
    }

    [Fact]
    public async Task Only_a_named_origin_gets_the_rights_of_a_program()
    {
        await using var app = admin.Start([.. Production, ("Api:AnonymousWrites", "true"), ("Cors:Origins", "*, http://localhost:3000/")]);
        using var http = app.NewClient();

        Assert.Equal(201, await CreateAsync(http, ("Host", "admin.shop.example")));
        Assert.Equal(201, await CreateAsync(http, ("Origin", "http://localhost:3000"), ("Sec-Fetch-Site", "same-site")));
        Assert.Equal(401, await CreateAsync(http, ("Origin", "http://localhost:3001"), ("Sec-Fetch-Site", "same-site")));
    }

    [Theory]
    [InlineData("Api:AnonymousWrites", "true")]
    [InlineData("Api:AnonymousWriteNetworks", "127.0.0.0/8")]
    public async Task A_page_whose_name_points_to_the_service_is_foreign(string key, string value)
    {
        await using var app = admin.Start([.. Production, (key, value)]);
        using var http = app.NewClient();

        Assert.Equal(401, await CreateAsync(http, ("Host", "other.example:8000"), ("Origin", "http://other.example:8000")));
        Assert.Equal(201, await CreateAsync(http, ("Host", "admin.shop.example"), ("Origin", "https://admin.shop.example")));
    }

    [Fact]
    public async Task Clients_of_a_listed_network_write_only_to_the_routes_of_the_Python_service()
    {
        var path = $"/api/products/{await admin.CreateProductAsync()}";
        await using var app = admin.Start([.. Production, ("Api:AnonymousWriteNetworks", "10.2.0.0/16, 127.0.0.0/8")]);
        using var http = app.NewClient();

        Assert.Equal(201, await CreateAsync(http));
        Assert.Equal(202, (await Answer.GetAsync(http, "PUT", path, Product)).Status);
        Assert.Equal(401, (await Answer.GetAsync(http, "PUT", $"{path}/visibility", """{"visible":false}""")).Status);
        Assert.Equal(204, (await Answer.GetAsync(http, "DELETE", path)).Status);
        foreach (var other in (string[])["/api/pictures", "/api/v2/products"])
            Assert.Equal(401, (await Answer.GetAsync(http, "POST", other, Product)).Status);
        Assert.Equal(401, await CreateAsync(http, ("Origin", "https://other.example")));
        // A proxy that isn't trusted stands in the network, and forwards the requests of anyone.
        Assert.Equal(401, await CreateAsync(http, ("X-Forwarded-For", "10.2.0.7")));
    }

    [Fact]
    public async Task Behind_a_trusted_proxy_the_address_of_the_client_decides()
    {
        await using var app = admin.Start([
            .. Production,
            ("Api:AnonymousWriteNetworks", "10.2.0.0/16"),
            ("Proxy:KnownProxies", "127.0.0.1"),
        ]);
        using var http = app.NewClient();

        Assert.Equal(201, await CreateAsync(http, ("X-Forwarded-For", "10.2.0.7")));
        Assert.Equal(201, await CreateAsync(http, ("X-Forwarded-For", "::ffff:10.2.0.7")));
        foreach (var addresses in (string[])["10.3.0.7", "10.2.0.7, 203.0.113.7", "203.0.113.7, 10.2.0.7"])
            Assert.Equal(401, await CreateAsync(http, ("X-Forwarded-For", addresses)));
        Assert.Equal(401, await CreateAsync(http));
    }

    private static async Task<int> CreateAsync(HttpClient http, params (string, string)[] headers) =>
        (await Answer.GetAsync(http, "POST", "/api/products", Product, headers: headers)).Status;
}
