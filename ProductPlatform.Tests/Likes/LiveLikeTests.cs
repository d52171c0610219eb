using System.Net;
using System.Net.ServerSentEvents;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Likes;

/// <summary>Tests the automatic requests for like counts by open pages. They must not keep a session alive.</summary>
public sealed class LiveLikeTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Path = "/admin/likes/live";

    [Fact]
    public async Task The_response_contains_the_existing_products()
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        var (first, second) = (await AddProductAsync(3), await AddProductAsync(4));
        await AddProductAsync(5);

        var likes = await visitor.Http.GetFromJsonAsync<Dictionary<int, ulong>>($"{Path}?id={first}&id={second}&id={int.MaxValue}");

        Assert.Equal(new Dictionary<int, ulong> { [first] = 3, [second] = 4 }, likes);
    }

    [Fact]
    public async Task A_request_does_not_extend_the_session()
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        var seen = DateTime.UtcNow.AddMinutes(-20);
        await Sessions(visitor, sessions => sessions.ExecuteUpdateAsync(set => set.SetProperty(session => session.LastSeenAt, seen)));

        Assert.Equal(200, await visitor.StatusAsync(Path));
        Assert.True(await LastSeenAsync(visitor) < seen.AddMinutes(1));
        Assert.Equal(200, await visitor.StatusAsync("/admin/products"));
        Assert.True(await LastSeenAsync(visitor) > seen.AddMinutes(1));
    }

    [Fact]
    public async Task After_the_end_of_the_session_the_user_is_redirected_with_an_explanation()
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        await Sessions(visitor, sessions => sessions.ExecuteDeleteAsync());

        Assert.Equal(302, await visitor.StatusAsync(Path));
        using var page = await visitor.GetAsync("/admin/products");
        Assert.EndsWith("&ended=true", page.Headers.Location!.OriginalString, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_user_without_the_permission_gets_no_counts()
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        await dashboard.QueryAsync(db => db.UserGrants.Where(grant => grant.UserId == visitor.User!.Id).ExecuteDeleteAsync());

        Assert.Equal(403, await visitor.StatusAsync(Path));
    }

    [Fact]
    public async Task The_number_of_products_in_a_request_is_limited()
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        using var response = await visitor.Http.GetAsync($"{Path}?{string.Join('&', Enumerable.Range(1, 501).Select(id => $"id={id}"))}");
        Assert.Equal(HttpStatusCode.BadRequest, response.StatusCode);
    }

    [Theory]
    [InlineData("session")]
    [InlineData("permission")]
    public async Task A_stream_sends_changed_counts_until_access_ends(string lost)
    {
        using var visitor = await dashboard.VisitAsync("products.view");
        var first = await AddProductAsync(3);
        var second = await AddProductAsync(4);
        using var deadline = new CancellationTokenSource(TimeSpan.FromMinutes(1));
        using var response = await OpenStreamAsync(visitor, $"?id={first}&id={second}");
        Assert.Equal("text/event-stream", response.Content.Headers.ContentType?.MediaType);
        await using var events = SseParser
            .Create(await response.Content.ReadAsStreamAsync())
            .EnumerateAsync(deadline.Token)
            .Where(item => item.Data != "{}")
            .GetAsyncEnumerator();

        Assert.True(await events.MoveNextAsync());
        Assert.Equal($$"""{"{{first}}":3,"{{second}}":4}""", events.Current.Data);

        await dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"UPDATE product SET likes = 5 WHERE id = {second}"));
        Assert.True(await events.MoveNextAsync());
        Assert.Equal($$"""{"{{second}}":5}""", events.Current.Data);

        await (
            lost == "session"
                ? Sessions(visitor, sessions => sessions.ExecuteDeleteAsync())
                : dashboard.QueryAsync(db => db.UserGrants.Where(grant => grant.UserId == visitor.User!.Id).ExecuteDeleteAsync())
        );
        Assert.False(await events.MoveNextAsync());
    }

    [Fact]
    public async Task The_number_of_open_streams_of_a_user_is_limited()
    {
        await using var app = dashboard.Start(("Sessions:StreamsPerUser", "1"));
        var user = await dashboard.AddUserAsync(null, "products.view");
        using var visitor = app.NewVisitor(user);
        await visitor.SignInAsync(user.UserName!, TestPassword.Text);

        using (await OpenStreamAsync(visitor))
        {
            using var refused = await OpenStreamAsync(visitor);
            Assert.Equal(HttpStatusCode.TooManyRequests, refused.StatusCode);
        }

        await Eventually.IsTrueAsync(
            async () =>
            {
                using var next = await OpenStreamAsync(visitor);
                return next.IsSuccessStatusCode;
            },
            "the closed stream no longer counts"
        );
    }

    private static async Task<HttpResponseMessage> OpenStreamAsync(Visitor visitor, string query = "")
    {
        using var request = new HttpRequestMessage(HttpMethod.Get, Path + query);
        request.Headers.Accept.ParseAdd("text/event-stream");
        return await visitor.Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
    }

    private Task<T> Sessions<T>(Visitor visitor, Func<IQueryable<Admin.Data.Auth.UserSession>, Task<T>> query) =>
        dashboard.QueryAsync(db => query(db.Sessions.Where(session => session.UserId == visitor.User!.Id)));

    private Task<DateTime> LastSeenAsync(Visitor visitor) =>
        Sessions(visitor, sessions => sessions.Select(session => session.LastSeenAt).SingleAsync());

    private Task<int> AddProductAsync(ulong likes) =>
        dashboard.QueryAsync(async db =>
        {
            var product = new Admin.Data.Products.Product
            {
                Title = "t",
                Image = "i",
                Likes = likes,
            };
            db.Products.Add(product);
            await db.SaveChangesAsync();
            return product.Id;
        });
}
