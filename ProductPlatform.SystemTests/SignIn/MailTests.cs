using System.Net;
using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.SignIn;

/// <summary>Tests that the dashboard sends links with which users choose a password.</summary>
public sealed partial class MailTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task An_administrator_sends_an_invitation_which_works_once()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync(added => added.Name = "Zoë Müller");
        using var administrator = await VisitAsync(app);

        var (status, page) = await SendAsync(administrator, user.Id);

        Assert.Equal((302, ""), (status, page));
        Assert.Contains("The link was sent to", await administrator.ReadAsync("/admin/users"), StringComparison.Ordinal);
        var mail = await server.ReceiveAsync(user.Email!);
        Assert.Equal(("\"Shop\" <shop@example.org>", "Zoë Müller"), (mail.From.ToString(), mail.To[0].Name));
        Assert.Contains($"Hello Zoë Müller. You sign in with the user name {user.UserName}.", mail.TextBody, StringComparison.Ordinal);
        using var guest = app.NewVisitor();
        Assert.Contains("Choose a password", await guest.ReadAsync(Link().Match(mail.TextBody!).Value), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_invitation_names_the_sender_the_shop_and_the_role()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync();
        await dashboard.QueryAsync(db =>
            db.Users.Where(row => row.Id == user.Id).ExecuteUpdateAsync(set => set.SetProperty(row => row.PasswordHash, (string?)null))
        );
        using var administrator = await VisitAsync(app);
        var version = await administrator.FieldAsync("/admin/shop", "version");
        await administrator.PostStatusAsync("/admin/shop", ("version", version), ("name", "Oak & Ash"), ("currency", "USD"));

        await SendAsync(administrator, user.Id);

        var mail = await server.ReceiveAsync(user.Email!);
        Assert.Equal($"{administrator.User!.Name} invited you to Oak & Ash", mail.Subject);
        Assert.Contains("Your role: staff.", mail.TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task If_the_mail_cannot_be_sent_the_link_stays_visible_with_the_reason()
    {
        await using var server = new MailServer();
        var expected = new (string Reason, string Address, (string Key, string Value)[] Settings)[]
        {
            ("The mail server did not accept the address", "nowhere.example", []),
            ("The mail server did not accept the password of the dashboard.", "example.org", [("Smtp:Password", "wrong")]),
            ("There is no secure connection to the mail server.", "example.org", [("Smtp:Tls", "true")]),
            ("The mail server is not responding.", "example.org", [("Smtp:Port", "1")]),
        };
        foreach (var (reason, host, settings) in expected)
        {
            await using var app = dashboard.Start([.. server.Settings, .. settings]);
            var user = await dashboard.AddUserAsync(added => added.Email = $"{added.UserName}@{host}");
            using var administrator = await VisitAsync(app);

            var (status, page) = await SendAsync(administrator, user.Id);

            Assert.Equal(200, status);
            Assert.Contains($"The link was not sent. {reason}", WebUtility.HtmlDecode(page), StringComparison.Ordinal);
            Assert.Matches(Link(), page);
            Assert.Empty(server.SentTo(user.Email!));
        }
    }

    [Fact]
    public async Task The_connection_is_encrypted_and_the_certificate_is_verified()
    {
        var directory = Directory.CreateTempSubdirectory("productplatform-");
        using var authority = new TestAuthority(directory.FullName, "mail-ca");
        using var certificate = authority.IssueForServer("mail", "127.0.0.1");
        await using var server = new MailServer(certificate);
        foreach (var file in new[] { authority.File, "" })
        {
            await using var app = dashboard.Start([.. server.Settings, ("Smtp:Tls", "true"), ("Smtp:CaFile", file)]);
            var user = await dashboard.AddUserAsync();
            using var administrator = await VisitAsync(app);

            Assert.Equal(file.Length > 0 ? 302 : 200, (await SendAsync(administrator, user.Id)).Status);

            Assert.Equal(file.Length > 0 ? 1 : 0, server.SentTo(user.Email!).Count);
        }

        // Without TLS, this server doesn't accept passwords.
        await using var plain = dashboard.Start(server.Settings);
        using var sender = await VisitAsync(plain);
        var (_, page) = await SendAsync(sender, (await dashboard.AddUserAsync()).Id);
        Assert.Contains("The mail server doesn't support sign-in.", WebUtility.HtmlDecode(page), StringComparison.Ordinal);

        directory.Delete(recursive: true);
    }

    [Fact]
    public async Task Without_a_mail_server_the_page_only_shows_the_link()
    {
        using var administrator = await dashboard.VisitAsSuperuserAsync();
        var user = await dashboard.AddUserAsync();
        await administrator.PostStatusAsync($"/admin/users/{user.Id}/link");

        var page = await administrator.ReadAsync($"/admin/users/{user.Id}/link");

        Assert.Matches(Link(), page);
        Assert.DoesNotContain("Send by email", page, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Mail_is_not_offered_for_the_placeholder_address_of_an_imported_user()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync(added => added.Email = $"{added.UserName}@import.invalid");
        using var administrator = await VisitAsync(app);
        await administrator.PostStatusAsync($"/admin/users/{user.Id}/link");

        var page = await administrator.ReadAsync($"/admin/users/{user.Id}/link");

        Assert.Matches(Link(), page);
        Assert.DoesNotContain("Send by email", page, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("MAIL", 530, "requires sign-in or encryption")]
    [InlineData("RCPT", 451, "can't accept mail at the moment")]
    [InlineData("AUTH", 454, "can't accept mail at the moment")]
    public async Task A_reply_is_explained_and_degrades_health_until_mail_is_accepted(string command, int code, string reason)
    {
        await using var server = new MailServer { Errors = { [command] = code } };
        await using var app = dashboard.Start(server.Settings);
        var user = await dashboard.AddUserAsync();
        using var administrator = await VisitAsync(app);

        var (_, page) = await SendAsync(administrator, user.Id);

        Assert.Contains(reason, WebUtility.HtmlDecode(page), StringComparison.Ordinal);
        Assert.Matches(Link(), page);
        await app.WaitForHealthAsync("mail", HealthStatus.Degraded);
        server.Errors.Clear();
        Assert.Equal(302, (await SendAsync(administrator, user.Id)).Status);
        await app.WaitForHealthAsync("mail", HealthStatus.Healthy);
    }

    [Fact]
    public async Task A_wrong_password_degrades_health_before_the_first_mail()
    {
        await using var server = new MailServer();
        await using var app = dashboard.Start([.. server.Settings, ("Smtp:Password", "wrong")]);

        await app.WaitForHealthAsync("mail", HealthStatus.Degraded);
    }

    [Fact]
    public async Task Any_port_can_have_implicit_TLS_and_the_certificate_is_not_monitored()
    {
        var directory = Directory.CreateTempSubdirectory("productplatform-");
        using var authority = new TestAuthority(directory.FullName, "mail-ca");
        using var certificate = authority.IssueForServer("mail", "127.0.0.1");
        await using var server = new MailServer(certificate, isImplicitTls: true);
        await using var app = dashboard.Start([
            .. server.Settings,
            ("Smtp:Tls", "true"),
            ("Smtp:TlsMode", "Implicit"),
            ("Smtp:CaFile", authority.File),
            (Scenario.DisableTelemetry.Key, "false"),
        ]);
        using var administrator = await VisitAsync(app);

        Assert.Equal(302, (await SendAsync(administrator, (await dashboard.AddUserAsync()).Id)).Status);

        Assert.DoesNotContain("Smtp:CaFile", await administrator.ReadAsync("/metrics"), StringComparison.Ordinal);
        directory.Delete(recursive: true);
    }

    private async Task<Visitor> VisitAsync(AdminApp app)
    {
        var superuser = await dashboard.AddUserAsync(user => user.IsSuperuser = true);
        var visitor = app.NewVisitor(superuser);
        Assert.Equal("/admin", await visitor.SignInAsync(superuser.UserName!, TestPassword.Text));
        return visitor;
    }

    /// <summary>Creates a link for a user and sends it.</summary>
    private static async Task<(int Status, string Page)> SendAsync(Visitor administrator, int user)
    {
        await administrator.PostStatusAsync($"/admin/users/{user}/link");
        var key = await administrator.FieldAsync($"/admin/users/{user}/link", "key");
        using var response = await administrator.PostAsync($"/admin/users/{user}/link?handler=Send", ("key", key));
        return ((int)response.StatusCode, await response.Content.ReadAsStringAsync());
    }

    [GeneratedRegex(@"http://127\.0\.0\.1:\d+/admin/welcome\?key=[\w-]{43}")]
    private static partial Regex Link();
}
