using System.Text.RegularExpressions;
using Admin.Data.Users;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.SignIn;

/// <summary>Tests the mails for a forgotten password with a failing mail server or a forged host.</summary>
public sealed partial class PasswordMailFailureTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task Mail_that_was_not_sent_does_not_count_towards_the_limit()
    {
        await using var server = new MailServer();
        await using var broken = dashboard.Start([.. server.Settings, ("Smtp:Password", "wrong")]);
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync();
        using (var visitor = broken.NewVisitor())
        {
            for (var number = 0; number < 3; number++)
                await AskAsync(visitor, user.Email!);
        }

        // The end of the application waits for the requests.
        await broken.DisposeAsync();
        Assert.Equal(0, await CountLinksAsync(user));

        using var later = app.NewVisitor();
        await AskAsync(later, user.Email!);
        await server.ReceiveAsync(user.Email!);
        Assert.Equal(1, await CountLinksAsync(user));
    }

    [Theory]
    [InlineData("Development", "stranger.example")]
    [InlineData("Production", "localhost")]
    public async Task A_link_never_has_a_host_that_a_stranger_has_sent(string environment, string host)
    {
        await using var server = new MailServer();
        (string, string)[] settings = [("environment", environment), ("SECRET_NAME", ""), ("AllowedHosts", "shop.example;*")];
        await using var app = dashboard.Start([.. server.Settings, .. settings]);
        var user = await dashboard.AddUserAsync();
        using (var visitor = app.NewVisitor())
        {
            visitor.Http.DefaultRequestHeaders.Host = host;
            using var response = await visitor.PostAsync("/admin/forgotten", ("username", user.UserName!));
            Assert.Contains("An administrator can give you a link", await response.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        // The end of the application waits for the requests.
        await app.DisposeAsync();
        Assert.Equal(0, await CountLinksAsync(user));
        Assert.Empty(server.SentTo(user.Email!));
    }

    [Fact]
    public async Task A_mail_is_repeated_after_a_temporary_reply()
    {
        await using var server = new MailServer { Errors = { ["RCPT"] = 451 } };
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync();
        using var visitor = app.NewVisitor();
        await AskAsync(visitor, user.Email!);
        await app.WaitForHealthAsync("mail", HealthStatus.Degraded);

        server.Errors.Clear();

        var link = Link().Match((await server.ReceiveAsync(user.Email!)).TextBody!).Value;
        Assert.Contains("Choose a password", await visitor.ReadAsync(link), StringComparison.Ordinal);
    }

    private Task<int> CountLinksAsync(User user) => dashboard.QueryAsync(db => db.AccountLinks.CountAsync(link => link.UserId == user.Id));

    /// <summary>Asks for a link and returns the message on the next page.</summary>
    private static async Task<string> AskAsync(Visitor visitor, string name)
    {
        Assert.Equal(302, await visitor.PostStatusAsync("/admin/forgotten", ("username", name)));
        return Message().Match(await visitor.ReadAsync("/admin/login")).Value;
    }

    [GeneratedRegex(@"http://127\.0\.0\.1:\d+/admin/welcome\?key=[\w-]{43}")]
    private static partial Regex Link();

    [GeneratedRegex("(?s)<div class=\"flash success\">.*?</div>")]
    private static partial Regex Message();
}
