using System.Net;
using Microsoft.AspNetCore.Authorization;
using Microsoft.AspNetCore.Mvc.RazorPages;
using Microsoft.AspNetCore.Routing;
using Microsoft.AspNetCore.StaticAssets;
using Microsoft.Extensions.DependencyInjection;

namespace ProductPlatform.Tests.Security;

/// <summary>Tests all routes of the running application, so new pages are included automatically.</summary>
public sealed class RouteTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private static readonly string[] PublicPages =
    [
        "/admin/login",
        "/admin/login/code",
        "/admin/error/404",
        "/admin/forgotten",
        "/admin/preferences",
        "/admin/unsubscribe",
        "/admin/welcome",
    ];
    private static readonly string[] PagesWithoutPermission =
    [
        "/admin",
        "/admin/account",
        "/admin/account/second-factor",
        "/admin/account/second-factor/recovery-codes",
        "/admin/account/second-factor/turn-off",
        "/admin/help",
        "/admin/lists",
        "/admin/logout",
        "/admin/password",
        "/admin/search",
    ];

    [Fact]
    public async Task Without_signing_in_every_page_redirects_to_the_sign_in()
    {
        using var anonymous = dashboard.NewVisitor();
        foreach (var path in Pages().Except(PublicPages))
        {
            using var answer = await anonymous.GetAsync(path);
            Assert.True(
                answer.StatusCode == HttpStatusCode.Redirect
                    && answer.Headers.Location!.OriginalString.Contains("/admin/login?next=", StringComparison.Ordinal),
                $"GET {path}: {answer.StatusCode}"
            );
            using var posted = await anonymous.PostAsync(path);
            Assert.True(
                posted.StatusCode == HttpStatusCode.Redirect
                    && posted.Headers.Location!.OriginalString.Contains("/admin/login?next=", StringComparison.Ordinal),
                $"POST {path}: {posted.StatusCode}"
            );
        }
    }

    [Fact]
    public async Task Users_without_permissions_cannot_open_pages_that_require_one()
    {
        using var visitor = await dashboard.VisitAsync();
        foreach (var path in Pages().Except(PublicPages).Except(PagesWithoutPermission))
        {
            Assert.True(await visitor.StatusAsync(path) == 403, $"GET {path}");
            Assert.True(await visitor.PostStatusAsync(path) == 403, $"POST {path}");
        }
    }

    [Fact]
    public void Every_page_has_a_required_permission()
    {
        var unnamed = Endpoints()
            .Where(endpoint =>
                !endpoint.Metadata.OfType<IAuthorizeData>().Any(data => data.Policy?.Contains('.', StringComparison.Ordinal) == true)
            );
        Assert.Equal(
            [.. PublicPages.Concat(PagesWithoutPermission).Order(StringComparer.Ordinal)],
            unnamed.Select(Address).Distinct().Order(StringComparer.Ordinal)
        );
    }

    [Fact]
    public async Task Forms_without_an_antiforgery_token_are_rejected()
    {
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        foreach (var path in Pages().Except(["/admin/error/404", "/admin/unsubscribe"]))
        {
            using var answer = await visitor.PostWithoutTokenAsync(path);
            Assert.True(
                answer.StatusCode == HttpStatusCode.BadRequest || answer.StatusCode == HttpStatusCode.MethodNotAllowed,
                $"POST {path}: {answer.StatusCode}"
            );
        }
    }

    [Fact]
    public async Task The_antiforgery_token_of_another_user_is_rejected()
    {
        using var anonymous = dashboard.NewVisitor();
        var token = await anonymous.FieldAsync("/admin/login", "__RequestVerificationToken");
        using var visitor = await dashboard.VisitAsync();
        using var answer = await visitor.PostWithoutTokenAsync("/admin/logout", ("__RequestVerificationToken", token));
        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    [Fact]
    public async Task Rejected_requests_are_in_the_audit_log()
    {
        using var visitor = await dashboard.VisitAsync();
        await visitor.StatusAsync("/admin/changes");
        using var manager = await dashboard.VisitAsSuperuserAsync();
        var page = await manager.ReadAsync($"/admin/changes?q={visitor.User!.UserName}&kind=AccessRefused");
        Assert.Contains("GET /admin/changes", page, StringComparison.Ordinal);
    }

    private IEnumerable<string> Pages() => Endpoints().Select(Address).Distinct();

    private IEnumerable<RouteEndpoint> Endpoints() =>
        dashboard
            .App.Services.GetRequiredService<EndpointDataSource>()
            .Endpoints.OfType<RouteEndpoint>()
            .Where(endpoint =>
                endpoint.RoutePattern.RawText!.TrimStart('/').Split('/')[0] == "admin"
                && endpoint.Metadata.GetMetadata<StaticAssetDescriptor>() is null
                && endpoint.Metadata.GetMetadata<PageActionDescriptor>() is not null
            );

    private static string Address(RouteEndpoint endpoint) =>
        "/"
        + endpoint
            .RoutePattern.RawText!.Trim('/')
            .Replace("{status:int}", "404", StringComparison.Ordinal)
            .Replace("{id:int}", "1", StringComparison.Ordinal)
            .Replace("/{topic?}", "", StringComparison.Ordinal)
            .Replace("/Index", "", StringComparison.Ordinal)
            .ToLowerInvariant();
}
