using System.Text.RegularExpressions;
using Admin.Data.Audit;
using Admin.Data.Auth;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.SignIn;

/// <summary>Tests the links for forgotten passwords.</summary>
public sealed partial class ForgottenPasswordTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string NewPassword = "Remembered-again-1";

    [Fact]
    public async Task The_mail_has_a_link_that_works_once_for_an_hour()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync();
        using var visitor = app.NewVisitor();

        var answer = await AskAsync(visitor, user.UserName!);

        Assert.Contains("you will receive an email with a link", answer, StringComparison.Ordinal);
        Assert.Equal(answer.Replace(user.UserName!, "nobody", StringComparison.Ordinal), await AskAsync(visitor, "nobody"));
        var mail = await server.ReceiveAsync(user.Email!);
        var link = Link().Match(mail.TextBody!).Value;
        var stored = await dashboard.QueryAsync(db => db.AccountLinks.SingleAsync(created => created.UserId == user.Id));
        Assert.Equal(DateTime.UtcNow.AddHours(1), stored.ExpiresAt, TimeSpan.FromMinutes(5));
        Assert.Contains(user.UserName!, await visitor.ReadAsync(link), StringComparison.Ordinal);
        var key = link.Split("key=")[1];
        Assert.Equal(302, await visitor.PostStatusAsync("/admin/welcome", ("key", key), ("password", NewPassword), ("again", NewPassword)));
        Assert.Equal(200, await visitor.StatusAsync("/admin"));
        using var later = app.NewVisitor();
        Assert.Contains("This link no longer works", await later.ReadAsync(link), StringComparison.Ordinal);
        Assert.Equal("/admin", await later.SignInAsync(user.UserName!, NewPassword));
        var kinds = await dashboard.QueryAsync(db =>
            db.AuditLog.Where(entry => entry.Subject == $"user {user.UserName}")
                .OrderBy(entry => entry.Id)
                .Select(entry => entry.Kind)
                .ToListAsync()
        );
        Assert.Equal([AuditKind.UserChanged, AuditKind.PasswordChanged, AuditKind.SignedIn, AuditKind.SignedIn], kinds);
        Assert.False(
            await dashboard.QueryAsync(db =>
                db.AuditLog.AnyAsync(entry => entry.Kind == AuditKind.UserChanged && entry.Actor == user.UserName)
            )
        );
    }

    [Fact]
    public async Task A_request_keeps_the_unsaved_forms_of_the_tab()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        using var visitor = app.NewVisitor();
        await visitor.PostStatusAsync("/admin/forgotten", ("username", "somebody"));

        var page = await visitor.ReadAsync("/admin/login");

        Assert.Contains("you will receive an email", page, StringComparison.Ordinal);
        Assert.DoesNotContain("src=\"/admin/saved", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_user_gets_at_most_three_mails_an_hour_and_an_invitation_keeps_working()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        var (user, last) = (await dashboard.AddUserAsync(), await dashboard.AddUserAsync());
        var invitation = "";
        await dashboard.WithAsync(async services =>
            invitation = await services.GetRequiredService<AccountLinks>().CreateAsync(user, "test", null, CancellationToken.None)
        );
        using var visitor = app.NewVisitor();

        for (var number = 0; number < 5; number++)
            await AskAsync(visitor, user.Email!);
        // The mails are sent in order.
        await AskAsync(visitor, last.Email!);
        await server.ReceiveAsync(last.Email!);

        Assert.Equal(3, server.SentTo(user.Email!).Count);
        Assert.Contains("Choose a password", await visitor.ReadAsync($"/admin/welcome?key={invitation}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_users_who_can_sign_in_with_a_password_get_a_mail()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        var refused = new[]
        {
            await dashboard.AddUserAsync(user => user.IsActive = false),
            await dashboard.AddUserAsync(user => user.IsStaff = false),
            await AddProviderUserAsync(),
        };
        var last = await dashboard.AddUserAsync();
        using var visitor = app.NewVisitor();

        foreach (var user in refused.Append(last))
            await AskAsync(visitor, user.Email!);
        await server.ReceiveAsync(last.Email!);

        Assert.All(refused, user => Assert.Empty(server.SentTo(user.Email!)));
    }

    [Fact]
    public async Task Without_a_mail_server_the_page_refers_to_an_administrator()
    {
        using var visitor = dashboard.NewVisitor();
        Assert.Contains("/admin/forgotten", await visitor.ReadAsync("/admin/login"), StringComparison.Ordinal);
        var page = await visitor.ReadAsync("/admin/forgotten");
        Assert.Contains("An administrator can give you a link", page, StringComparison.Ordinal);
        Assert.Contains("change-password", page, StringComparison.Ordinal);
        Assert.Equal(200, await visitor.PostStatusAsync("/admin/forgotten", ("username", "somebody")));
    }

    /// <summary>Adds a user who signs in with an OpenID Connect provider and has no password.</summary>
    private async Task<User> AddProviderUserAsync()
    {
        var user = await dashboard.AddUserAsync();
        await dashboard.QueryAsync(async db =>
        {
            db.Add(
                new IdentityUserLogin<int>
                {
                    LoginProvider = "https://login.contoso.example",
                    ProviderKey = user.UserName!,
                    UserId = user.Id,
                }
            );
            await db.SaveChangesAsync();
            return await db
                .Users.Where(added => added.Id == user.Id)
                .ExecuteUpdateAsync(set => set.SetProperty(added => added.PasswordHash, (string?)null));
        });
        return user;
    }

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
