using System.Net;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.FlaskApi;

public sealed class LikeTests(MainApiFixture main) : IDisposable, IClassFixture<MainApiFixture>
{
    private static readonly Answer Success = Answer.Json(HttpStatusCode.OK, """{"message":"success"}""");

    [Theory]
    [InlineData("")]
    [InlineData("/")]
    public async Task A_like_succeeds_once_per_user(string slash)
    {
        var path = $"/flask/api/products/{await main.AddProductAsync()}/like{slash}";
        main.Admin.Answer = AdminStub.User(5);
        Assert.Equal(Success, await Answer.GetAsync(main.Http, "POST", path));
        Assert.Equal(Problem.AlreadyLiked, await Answer.GetAsync(main.Http, "POST", path));

        main.Admin.Answer = AdminStub.User(6);
        Assert.Equal(Success, await Answer.GetAsync(main.Http, "POST", path));
    }

    [Fact]
    public async Task Only_one_of_many_concurrent_likes_of_a_user_succeeds()
    {
        var id = await main.AddProductAsync();
        main.Admin.Answer = AdminStub.User(7);

        var answers = await Task.WhenAll(
            Enumerable.Range(0, 12).Select(_ => Answer.GetAsync(main.Http, "POST", $"/flask/api/products/{id}/like"))
        );

        Assert.Single(answers, answer => answer == Success);
        Assert.Equal(11, answers.Count(answer => answer == Problem.AlreadyLiked));
        Assert.Equal(1, await main.WithDatabaseAsync(db => db.Likes.CountAsync(like => like.ProductId == id)));
    }

    [Theory]
    [InlineData("{", "application/json")]
    [InlineData("x", "text/plain")]
    [InlineData("", "application/json")]
    [InlineData("x", null)]
    [InlineData("x", "multipart/form-data")]
    public async Task The_body_is_ignored(string body, string? contentType) =>
        Assert.Equal(
            Success,
            await Answer.GetAsync(main.Http, "POST", $"/flask/api/products/{await main.AddProductAsync()}/like", body, contentType)
        );

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_body_of_10_MB_is_ignored(bool chunked)
    {
        using var request = new HttpRequestMessage(HttpMethod.Post, $"/flask/api/products/{await main.AddProductAsync()}/like");
        request.Content = new ByteArrayContent(new byte[10 * 1024 * 1024]);
        request.Headers.TransferEncodingChunked = chunked;
        using var response = await main.Http.SendAsync(request);
        Assert.Equal(Success, await Answer.FromAsync(response));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("-1")]
    [InlineData("abc")]
    [InlineData("1.0")]
    [InlineData("2147483648")]
    [InlineData("2147483647")]
    public async Task An_invalid_product_id_returns_404_without_a_request_to_Admin(string id)
    {
        var asked = main.Admin.RequestCount;
        Assert.Equal(Problem.ProductNotFound, await Answer.GetAsync(main.Http, "POST", $"/flask/api/products/{id}/like"));
        Assert.Equal(asked, main.Admin.RequestCount);
    }

    [Fact]
    public async Task A_deleted_product_returns_404() =>
        Assert.Equal(
            Problem.ProductNotFound,
            await Answer.GetAsync(
                main.Http,
                "POST",
                $"/flask/api/products/{await main.AddProductAsync(deletedAt: DateTime.UnixEpoch)}/like"
            )
        );

    [Fact]
    public async Task Each_like_requests_a_user()
    {
        var asked = main.Admin.RequestCount;
        for (var i = 0; i < 3; i++)
            await Answer.GetAsync(main.Http, "POST", $"/flask/api/products/{await main.AddProductAsync()}/like");
        Assert.Equal(asked + 3, main.Admin.RequestCount);
    }

    [Fact]
    public async Task A_like_belongs_to_the_user_that_Admin_picks()
    {
        var id = await main.AddProductAsync();
        main.Admin.Answer = AdminStub.User(11);
        await Answer.GetAsync(main.Http, "POST", $"/flask/api/products/{id}/like");
        Assert.Equal(
            11,
            await main.WithDatabaseAsync(db => db.Likes.Where(like => like.ProductId == id).Select(like => like.UserId).SingleAsync())
        );
    }

    public void Dispose() => main.Admin.Answer = AdminStub.User(1);
}
