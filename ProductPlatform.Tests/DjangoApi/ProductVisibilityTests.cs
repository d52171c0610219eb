using System.Net;

namespace ProductPlatform.Tests.DjangoApi;

/// <summary>Tests hiding and showing products through the API.</summary>
public sealed class ProductVisibilityTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private const string Hide = """{"visible":false}""";
    private static readonly Answer Hidden = Answer.Json(HttpStatusCode.OK, Hide);
    private static readonly Answer Visible = Answer.Json(HttpStatusCode.OK, """{"visible":true}""");

    [Fact]
    public async Task A_product_can_be_hidden_and_lists_can_be_filtered()
    {
        var title = Guid.NewGuid().ToString("N");
        var id = await admin.CreateProductAsync(title);
        var path = $"/api/products/{id}/visibility";
        var before = await ListAsync("");
        Assert.Equal(Visible, await Answer.GetAsync(admin.Http, "GET", path));

        Assert.Equal(Hidden, await Answer.GetAsync(admin.Http, "PUT", path, Hide));

        Assert.Equal(Hidden, await Answer.GetAsync(admin.Http, "GET", path));
        // Old clients get the same list as before.
        Assert.Equal(before, await ListAsync(""));
        Assert.Equal("[]", await ListAsync("&visible=true"));
        Assert.Equal(before, await ListAsync("&visible=false"));
        Assert.Equal(Visible, await Answer.GetAsync(admin.Http, "PUT", path, "visible=true", "application/x-www-form-urlencoded"));
        Assert.Equal(before, await ListAsync("&visible=true&limit=5"));

        Task<string> ListAsync(string query) => admin.Http.GetStringAsync($"/api/products?search={title}{query}");
    }

    [Theory]
    [InlineData("""{}""", """{"visible":["This field is required."]}""")]
    [InlineData("""{"visible":null}""", """{"visible":["This field may not be null."]}""")]
    [InlineData("""{"visible":"no"}""", """{"visible":["Must be a valid boolean."]}""")]
    [InlineData("""{"visible":[]}""", """{"visible":["Must be a valid boolean."]}""")]
    public async Task An_invalid_value_is_rejected(string body, string expected)
    {
        var path = $"/api/products/{await admin.CreateProductAsync()}/visibility";

        Assert.Equal(Answer.Json(HttpStatusCode.BadRequest, expected), await Answer.GetAsync(admin.Http, "PUT", path, body));
        Assert.Equal(Visible, await Answer.GetAsync(admin.Http, "GET", path));
    }

    [Fact]
    public async Task An_invalid_filter_is_rejected() =>
        Assert.Equal(
            Answer.Json(HttpStatusCode.BadRequest, """{"visible":["Must be a valid boolean."]}"""),
            await Answer.GetAsync(admin.Http, "GET", "/api/products?visible=maybe")
        );

    [Fact]
    public async Task The_version_changes_only_with_the_visibility()
    {
        var path = $"/api/products/{await admin.CreateProductAsync()}/visibility";
        foreach (var (condition, status) in new[] { ("\"1-0\"", 200), ("\"1-0\"", 412), ("\"2-0\"", 200), ("\"2-0\"", 200) })
            Assert.Equal(status, (await Answer.GetAsync(admin.Http, "PUT", path, Hide, headers: ("If-Match", condition))).Status);
    }

    [Theory]
    [InlineData("GET", null)]
    [InlineData("PUT", Hide)]
    public async Task A_missing_product_returns_404(string verb, string? body) =>
        Assert.Equal(
            Answer.Json(HttpStatusCode.NotFound, """{"error":"Product not found"}"""),
            await Answer.GetAsync(admin.Http, verb, "/api/products/2147483647/visibility", body)
        );
}
