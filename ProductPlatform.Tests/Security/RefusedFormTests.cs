using System.Net;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Security;

/// <summary>Tests forms that are submitted after the end of the session or with an expired antiforgery token.</summary>
public sealed class RefusedFormTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Add = "/admin/products/add";
    private const string Page = Add + "?from=1";

    private readonly string _title = Guid.NewGuid().ToString("N");

    [Fact]
    public async Task After_the_end_of_the_session_a_form_redirects_to_the_sign_in_and_back()
    {
        using var visitor = await VisitAsync(Page);
        await EndSessionAsync(visitor);

        using var refused = await SaveAsync(visitor);
        var login = refused.Headers.Location!.OriginalString;

        Assert.Equal($"/admin/login?next={Uri.EscapeDataString(Page)}&ended=true", login);
        Assert.Contains("You were signed out. Sign in to continue.", await visitor.ReadAsync(login), StringComparison.Ordinal);
        Assert.Equal(Page, await visitor.SignInAsync(visitor.User!.UserName!, TestPassword.Text, Page));
        Assert.False(await IsSavedAsync());
    }

    [Fact]
    public async Task A_form_with_an_expired_token_redirects_to_its_page_with_a_message()
    {
        using var visitor = await VisitAsync(Page);

        using var refused = await SaveAsync(visitor);

        Assert.Equal((HttpStatusCode.Redirect, Page), (refused.StatusCode, refused.Headers.Location?.OriginalString));
        Assert.Contains("The form was open for too long. Nothing was saved.", await visitor.ReadAsync(Page), StringComparison.Ordinal);
        Assert.False(await IsSavedAsync());
    }

    [Theory]
    [InlineData("https://evil.example/admin/products")]
    [InlineData("/api/products")]
    public async Task A_form_does_not_redirect_to_pages_outside_the_dashboard(string page)
    {
        using var visitor = await VisitAsync(page);
        using var outdated = await SaveAsync(visitor);
        await EndSessionAsync(visitor);
        using var ended = await SaveAsync(visitor);

        Assert.Equal(HttpStatusCode.BadRequest, outdated.StatusCode);
        Assert.EndsWith(
            $"/admin/login?next={Uri.EscapeDataString(Add)}&ended=true",
            ended.Headers.Location!.OriginalString,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task The_sign_in_page_shows_a_message_only_if_a_session_has_ended()
    {
        using var visitor = await VisitAsync(Page);
        await EndSessionAsync(visitor);
        using var ended = await visitor.GetAsync(Add);
        using var anonymous = dashboard.NewVisitor();
        using var fresh = await anonymous.GetAsync(Add);

        Assert.Contains("You were signed out.", await visitor.ReadAsync(ended.Headers.Location!.OriginalString), StringComparison.Ordinal);
        Assert.DoesNotContain(
            "You were signed out.",
            await anonymous.ReadAsync(fresh.Headers.Location!.OriginalString),
            StringComparison.Ordinal
        );
    }

    /// <summary>Creates a signed-in visitor whose requests have this page as referrer.</summary>
    private async Task<Visitor> VisitAsync(string page)
    {
        var visitor = await dashboard.VisitAsync("products.add");
        visitor.Http.DefaultRequestHeaders.Referrer = new Uri(visitor.Http.BaseAddress!, page);
        return visitor;
    }

    private Task<int> EndSessionAsync(Visitor visitor) =>
        dashboard.QueryAsync(db => db.Sessions.Where(session => session.UserId == visitor.User!.Id).ExecuteDeleteAsync());

    private Task<HttpResponseMessage> SaveAsync(Visitor visitor) =>
        visitor.PostWithoutTokenAsync(Add, ("title", _title), ("image", "i"), ("__RequestVerificationToken", "outdated"));

    private Task<bool> IsSavedAsync() => dashboard.QueryAsync(db => db.Products.AnyAsync(product => product.Title == _title));
}
