namespace ProductPlatform.SystemTests.DjangoApi;

/// <summary>Tests the setting for the origins that may call Admin.Api.</summary>
public sealed class AllowedOriginTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    [Theory]
    [InlineData("https://shop.example", true)]
    [InlineData("https://other.example", true)]
    [InlineData("capacitor://localhost", true)]
    [InlineData("chrome-extension://mhjfbmdgcfjbbpaeojofohoefgiehjai", true)]
    [InlineData("null", true)]
    [InlineData("https://evil.example", false)]
    [InlineData("ionic://localhost", false)]
    public async Task Allowed_origins_can_be_configured(string origin, bool allowed)
    {
        await using var app = admin.Start(
            (
                "Cors:Origins",
                "https://shop.example, https://other.example/, capacitor://localhost, chrome-extension://mhjfbmdgcfjbbpaeojofohoefgiehjai, null"
            )
        );
        using var http = app.NewClient();
        using var response = await PreflightAsync(http, "/api/products", "POST", origin);
        Assert.Equal(allowed ? [origin] : [], response.Headers.TryGetValues("Access-Control-Allow-Origin", out var origins) ? origins : []);
    }

    private static Task<HttpResponseMessage> PreflightAsync(HttpClient http, string path, string method, string origin) =>
        Answer.SendAsync(
            http,
            "OPTIONS",
            path,
            null,
            null,
            ("Origin", origin),
            ("Access-Control-Request-Method", method),
            ("Access-Control-Request-Headers", "content-type,if-match")
        );
}
