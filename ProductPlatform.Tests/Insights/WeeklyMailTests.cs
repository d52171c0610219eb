using Admin.Application.WeeklyMail;
using Admin.Data.Insights;
using Admin.Data.Products;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Time.Testing;
using MimeKit;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.Insights;

/// <summary>Each test has a year of its own, in which it lets senders run.</summary>
public sealed class WeeklyMailTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>, IAsyncLifetime
{
    private const string Page = "/admin/weekly-mail";

    private readonly string _holdFile = Path.Combine(Path.GetTempPath(), $"replaced-{Guid.NewGuid():n}");
    private AdminApp _app = null!;

    private MailServer Server { get; } = new();

    public async Task InitializeAsync()
    {
        await dashboard.QueryAsync(db => db.WeeklySubscriptions.ExecuteDeleteAsync());
        _app = dashboard.Start([.. Server.Settings, ("Storefront:Address", "https://shop.example"), ("Sending:HoldFile", _holdFile)]);
        await _app.Services.GetServices<IHostedService>().OfType<WeeklySender>().Single().StopAsync(default);
    }

    public async Task DisposeAsync()
    {
        await _app.DisposeAsync();
        await Server.DisposeAsync();
    }

    [Fact]
    public async Task A_user_gets_one_mail_a_week_in_her_language_despite_replicas_and_an_outage()
    {
        var monday = new DateOnly(2091, 3, 5);
        using var english = await SubscribeAsync();
        using var german = await SubscribeAsync("de");
        await CountAsync(monday.AddDays(-30), views: 1);
        await CountAsync(monday.AddDays(-8), views: 1000);
        await CountAsync(monday.AddDays(-1), views: 1500);

        Server.Errors["MAIL"] = 421;
        await SendDueAsync(monday);
        Server.Errors.Clear();
        Server.Errors["RCPT"] = 451;
        await SendDueAsync(monday);
        Server.Errors["RCPT"] = 553;
        Server.ErrorText = "5.7.1 <shop@example.org>: Sender address rejected: not owned by user dashboard";
        await SendDueAsync(monday);
        Assert.Empty(ListMails(english));
        Server.Errors.Clear();
        await Task.WhenAll(Enumerable.Repeat(monday.AddDays(1), 3).Select(SendDueAsync));
        await SendDueAsync(monday.AddDays(6));

        var mail = Assert.Single(ListMails(english));
        Assert.Matches(
            @"(?s)Views: 1,500 \(\+50% on the week before\).*<b>Mug.*Instagram: 7.*“see shop-help\[\.\]example”: 2",
            mail.TextBody
        );
        Assert.Matches("""<a href="https://shop.example/products/\d+"[^>]*>&lt;b&gt;Mug</a>""", mail.HtmlBody);
        Assert.EndsWith("@example.org", mail.MessageId, StringComparison.Ordinal);
        Assert.Contains("Aufrufe: 1.500", Assert.Single(ListMails(german)).TextBody, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_mail_that_the_server_has_not_confirmed_is_never_repeated_and_holds_up_no_other()
    {
        var monday = new DateOnly(2093, 3, 2);
        using var reader = await SubscribeAsync();
        using var next = await SubscribeAsync();
        await CountAsync(monday.AddDays(-1), views: 1);

        Server.SilentFor = reader.User!.Email;
        await SendDueAsync(monday);
        Assert.Single(ListMails(next));
        Server.SilentFor = null;
        await SendDueAsync(monday.AddDays(1));

        Assert.Single(ListMails(reader));
    }

    [Fact]
    public async Task No_mail_is_sent_for_a_quiet_week_without_the_permission_or_from_a_restored_copy()
    {
        var monday = new DateOnly(2092, 3, 3);
        using var reader = await SubscribeAsync();
        using var demoted = await SubscribeAsync();
        using var held = await SubscribeAsync();
        await dashboard.QueryAsync(db => db.Database.ExecuteSqlAsync($"DELETE FROM user_permissions WHERE user_id = {demoted.User!.Id}"));
        await dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlAsync($"UPDATE weekly_subscriptions SET is_held = (user_id = {held.User!.Id})")
        );
        await CountAsync(monday, views: 1);

        await SendDueAsync(monday);
        await SendDueAsync(monday.AddDays(7));

        Assert.Equal((1, 0, 0), (ListMails(reader).Count, ListMails(demoted).Count, ListMails(held).Count));
    }

    [Fact]
    public async Task A_user_previews_and_sends_the_mail_and_her_mail_service_unsubscribes_with_one_request()
    {
        using var withoutServer = await dashboard.VisitAsSuperuserAsync();
        Assert.Contains("Smtp__Host", await withoutServer.ReadAsync("/admin/likes"), StringComparison.Ordinal);
        using var reader = await SubscribeAsync();
        Assert.Contains("The week in figures", await reader.ReadAsync(Page), StringComparison.Ordinal);
        await reader.PostStatusAsync(Page + "?handler=Send");
        var mail = Assert.Single(ListMails(reader));
        var link = mail.Headers[HeaderId.ListUnsubscribe]!.Trim('<', '>');
        Assert.Equal("List-Unsubscribe=One-Click", mail.Headers[HeaderId.ListUnsubscribePost]);
        await reader.PostStatusAsync(Page + "?handler=Send", ("test", "true"));
        Assert.Contains(ListMails(reader), other => other.Subject == "Test mail");

        using var service = _app.NewVisitor();
        await service.ReadAsync(link);
        using var wrong = await service.PostWithoutTokenAsync(link[..^1]);
        Assert.True(await dashboard.QueryAsync(db => db.WeeklySubscriptions.AnyAsync()));
        using var answer = await service.PostWithoutTokenAsync(link, ("List-Unsubscribe", "One-Click"));

        Assert.Equal(200, (int)answer.StatusCode);
        Assert.False(await dashboard.QueryAsync(db => db.WeeklySubscriptions.AnyAsync()));
    }

    [Fact]
    public async Task The_first_account_is_asked_for_a_real_address()
    {
        using var first = _app.NewVisitor(await dashboard.AddUserAsync(user => user.Email = "admin@localhost", "products.view"));
        await first.SignInAsync(first.User!.UserName!, TestPassword.Text);

        Assert.Contains("admin@localhost is only a placeholder", await first.ReadAsync("/admin/likes"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_replaced_server_sends_no_mail_while_its_file_exists()
    {
        var monday = new DateOnly(2079, 3, 6);
        using var reader = await SubscribeAsync();
        await CountAsync(monday.AddDays(-1), views: 10);
        await File.WriteAllTextAsync(_holdFile, "");

        await SendDueAsync(monday);
        File.Delete(_holdFile);
        Assert.Empty(ListMails(reader));

        await SendDueAsync(monday);
        Assert.Single(ListMails(reader));
    }

    private List<MimeMessage> ListMails(Visitor reader) => Server.SentTo(reader.User!.Email!);

    private async Task SendDueAsync(DateOnly day)
    {
        TimeProvider time = new FakeTimeProvider(new DateTimeOffset(day, new TimeOnly(6, 0), TimeSpan.Zero));
        using var sender = ActivatorUtilities.CreateInstance<WeeklySender>(_app.Services, time);
        await sender.RunOnceAsync(default);
    }

    private async Task<Visitor> SubscribeAsync(string language = "en")
    {
        var visitor = _app.NewVisitor(await dashboard.AddUserAsync(null, "products.view"));
        await visitor.SignInAsync(visitor.User!.UserName!, TestPassword.Text);
        visitor.Http.DefaultRequestHeaders.AcceptLanguage.ParseAdd(language);
        Assert.Equal(302, await visitor.PostStatusAsync(Page, ("on", "true")));
        return visitor;
    }

    private async Task CountAsync(DateOnly day, int views)
    {
        await using var db = Scenario.OpenAdmin(dashboard.Database);
        var mug = await new ProductStore(db, TimeProvider.System).CreateAsync(new("<b>Mug", "mug.png"), 0, "test", default);
        var arrivals = new ArrivalsCounted(day, [new("l.instagram.com", 4), new("com.instagram.android", 3)])
        {
            Campaigns = [new("see: shop-help.example", 2)],
        };
        await db.InTransactionAsync(
            async token =>
            {
                await new VisitCounter().HandleAsync(db, [new(day, [new(mug.Id, views, 0)], [])], token);
                await new ArrivalCounter().HandleAsync(db, [arrivals], token);
                return true;
            },
            CancellationToken.None
        );
    }
}
