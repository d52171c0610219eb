using Admin.Data.Actions;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Dashboard;

/// <summary>Sends forms twice that receive or show a secret. Each test has an empty shop.</summary>
[Trait("Category", "BothServers")]
public sealed class RepeatedSecretFormTests : IAsyncLifetime
{
    private readonly DashboardFixture _dashboard = new();
    private Visitor _owner = null!;

    public async Task InitializeAsync()
    {
        await _dashboard.InitializeAsync();
        var user = await _dashboard.AddUserAsync(added => added.IsSuperuser = true);
        _owner = _dashboard.App.NewVisitor(user);
        await _owner.SignInAsync(user.UserName!, TestPassword.Text);
    }

    public async Task DisposeAsync()
    {
        _owner.Dispose();
        await _dashboard.DisposeAsync();
    }

    [Fact]
    public async Task A_repetition_shows_the_secret_of_a_webhook_again_and_repeats_no_deletion()
    {
        var add = (await PageForm.OpenAsync(_owner, "/admin/webhooks/add")).With(
            ("url", "https://hooks.example/in"),
            ("events", "product.created")
        );
        var first = Assert.Single(PageForm.ReadTexts(await add.FollowAsync(_owner), "#secret"));
        Assert.Equal([first], PageForm.ReadTexts(await add.FollowAsync(_owner), "#secret"));
        var path = $"/admin/webhooks/{(await _dashboard.QueryAsync(db => db.Webhooks.SingleAsync())).Id}";
        var replace = await PageForm.OpenAsync(_owner, path, "[action$=Secret]");

        var second = Assert.Single(PageForm.ReadTexts(await replace.FollowAsync(_owner), "#secret"));

        Assert.Equal([second], PageForm.ReadTexts(await replace.FollowAsync(_owner), "#secret"));
        Assert.Empty(PageForm.ReadTexts(await add.FollowAsync(_owner), "#secret"));
        Assert.Empty(PageForm.ReadTexts(await _owner.ReadAsync(path), "#secret"));
        Assert.Equal([second, first], (await _dashboard.QueryAsync(db => db.Webhooks.SingleAsync())).GetSecrets(DateTime.UtcNow));
        Assert.DoesNotContain("whsec_", await ReadRecordsAsync(), StringComparison.Ordinal);

        var delete = replace with { Action = path + "?handler=Delete" };
        await delete.FollowAsync(_owner);
        Assert.Equal(
            ["The webhook was deleted.", RepeatedFormTests.Notice],
            PageForm.ReadTexts(await delete.FollowAsync(_owner), ".flash p")
        );
    }

    [Fact]
    public async Task A_repetition_adds_no_second_token_and_no_record_has_a_key_or_a_password()
    {
        const string password = "Another-long-2-for-tests";
        var token = (await PageForm.OpenAsync(_owner, "/admin/tokens/add")).With(
            ("name", "Till"),
            ("scope", "products:read"),
            ("days", "30")
        );
        var change = (await PageForm.OpenAsync(_owner, "/admin/password")).With(
            ("current", TestPassword.Text),
            ("password", password),
            ("again", password)
        );

        var key = Assert.Single(PageForm.ReadTexts(await token.FollowAsync(_owner), "#token"));
        Assert.StartsWith(
            "The token Till was added. It was shown only once.",
            PageForm.ReadTexts(await token.FollowAsync(_owner), ".flash p")[0],
            StringComparison.Ordinal
        );
        await change.FollowAsync(_owner);
        Assert.Contains(
            "Your password was changed. Your other sessions have ended.",
            PageForm.ReadTexts(await change.FollowAsync(_owner), ".flash p")
        );

        Assert.Equal(1, await _dashboard.QueryAsync(db => db.ApiTokens.CountAsync()));
        var records = await ReadRecordsAsync();
        Assert.All([key, password, TestPassword.Text, change.Fields.Single(field => field.Name == "action-id").Value], secret =>
            Assert.DoesNotContain(secret, records, StringComparison.Ordinal)
        );
    }

    private async Task<string> ReadRecordsAsync() =>
        string.Join(
            '\n',
            await _dashboard.QueryAsync(db =>
                db.Set<ConfirmedAction>().Select(action => action.Id + action.Content + action.Result).ToListAsync()
            )
        );
}
