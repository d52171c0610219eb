using System.Net;

namespace ProductPlatform.Tests.Dashboard;

/// <summary>Tests redirects to the dashboard from the root URL and from URLs of Django's admin site.</summary>
public sealed class RedirectTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Theory]
    [InlineData("/admin/products/product/", "/admin/products")]
    [InlineData("/admin/products/product/?q=a+b", "/admin/products?q=a+b")]
    [InlineData("/admin/products/product/add/", "/admin/products/add")]
    [InlineData("/admin/products/product/5/change/", "/admin/products/5")]
    [InlineData("/admin/products/product/5/history/", "/admin/products/5/history")]
    [InlineData("/admin/auth/user/", "/admin/users")]
    [InlineData("/admin/auth/user/7/change/", "/admin/users/7")]
    [InlineData("/admin/auth/user/7/password/", "/admin/users/7/password")]
    [InlineData("/admin/auth/group/add/", "/admin/groups/add")]
    [InlineData("/admin/password_change/", "/admin/password")]
    [InlineData("/admin/password_change/done/", "/admin/password")]
    [InlineData("/admin/auth/", "/admin/users")]
    [InlineData("/admin/auth/group/3/delete/", "/admin/groups/3/delete")]
    [InlineData("/admin/auth/user/7/history/?_changelist_filters=o%3D1", "/admin/users/7?_changelist_filters=o%3D1")]
    [InlineData("/admin/products/user/?q=ann&o=-1&p=2", "/admin/users?q=ann&o=-1&p=2")]
    [InlineData("/admin/products/user/7/change/?_changelist_filters=q%3Dann", "/admin/users/7?_changelist_filters=q%3Dann")]
    public async Task URLs_of_Djangos_admin_site_redirect_to_the_current_pages(string path, string expected)
    {
        using var anonymous = dashboard.NewVisitor();
        using var answer = await anonymous.GetAsync(path);

        Assert.Equal(HttpStatusCode.Redirect, answer.StatusCode);
        Assert.Equal(expected, answer.Headers.Location!.OriginalString);
    }

    [Fact]
    public async Task The_root_URL_redirects_browsers_and_returns_an_error_to_API_clients()
    {
        using var client = dashboard.App.NewClient();
        using var asked = new HttpRequestMessage(HttpMethod.Get, "/");
        asked.Headers.Accept.ParseAdd("text/html,application/xhtml+xml,*/*;q=0.8");
        using var browser = await client.SendAsync(asked);
        using var program = await client.GetAsync(new Uri("/", UriKind.Relative));

        Assert.Equal((HttpStatusCode.Redirect, "/admin"), (browser.StatusCode, browser.Headers.Location!.OriginalString));
        Assert.Equal(HttpStatusCode.NotFound, program.StatusCode);
        Assert.Equal("application/json", program.Content.Headers.ContentType!.MediaType);
    }
}
