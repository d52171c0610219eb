using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.SignIn;

/// <summary>Tests to which page a sign-in leads.</summary>
public sealed class ReturnAddressTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Theory]
    [InlineData("/admin/products?page=2", "/admin/products?page=2")]
    [InlineData("/admin", "/admin")]
    [InlineData("/admin/products?q=k\u00fche", "/admin/products?q=k%C3%BChe")]
    [InlineData("", "/admin")]
    [InlineData("//evil.example", "/admin")]
    [InlineData("///evil.example", "/admin")]
    [InlineData("/\\evil.example", "/admin")]
    [InlineData("\\\\evil.example", "/admin")]
    [InlineData("https://evil.example", "/admin")]
    [InlineData("https:evil.example", "/admin")]
    [InlineData("http:/\\evil.example", "/admin")]
    [InlineData("javascript:alert(1)", "/admin")]
    [InlineData("evil.example", "/admin")]
    [InlineData("/%2fevil.example", "/admin")]
    [InlineData("/%5cevil.example", "/admin")]
    [InlineData("%2f%2fevil.example", "/admin")]
    [InlineData("/admin\\@evil.example", "/admin")]
    [InlineData("/admin.evil.example", "/admin")]
    [InlineData("/admin@evil.example", "/admin")]
    [InlineData("/admin/\r\nSet-Cookie: a=b", "/admin")]
    [InlineData(" //evil.example", "/admin")]
    [InlineData("\t//evil.example", "/admin")]
    [InlineData("/api/products", "/admin")]
    public async Task Signing_in_redirects_only_to_pages_of_the_dashboard(string next, string expected)
    {
        var user = await dashboard.AddUserAsync();
        using var visitor = dashboard.NewVisitor();
        Assert.Equal(expected, await visitor.SignInAsync(user.UserName!, TestPassword.Text, next));
    }

    [Fact]
    public async Task Signing_in_redirects_to_the_requested_page()
    {
        using var visitor = dashboard.NewVisitor();
        using var response = await visitor.GetAsync("/admin/products?q=mug");
        Assert.EndsWith(
            "/admin/login?next=%2Fadmin%2Fproducts%3Fq%3Dmug",
            response.Headers.Location?.OriginalString,
            StringComparison.Ordinal
        );
    }
}
