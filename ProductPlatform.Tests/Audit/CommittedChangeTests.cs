using System.Net;
using Admin.Data.Audit;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.Tests.Audit;

/// <summary>Tests that each change and its entry in the audit log are saved together or not at all.</summary>
public sealed class CommittedChangeTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task An_import_whose_audit_entry_cannot_be_saved_imports_nothing()
    {
        var word = Guid.NewGuid().ToString("N");
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        var file = $"title,image\n{word} a,i\n{word} b,i\n";

        using (var refused = await WithoutEntriesAsync(() => visitor.PostAsync(ImportSteps.Import, ("text", file), ("apply", "true"))))
        {
            Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
            Assert.Contains("may have been saved", await refused.Content.ReadAsStringAsync(), StringComparison.Ordinal);
        }

        Assert.Equal(0, await CountAsync(word));
        Assert.Equal(302, await visitor.PostStatusAsync(ImportSteps.Import, ("text", file), ("apply", "true")));
        Assert.Equal(2, await CountAsync(word));
    }

    [Fact]
    public async Task Sessions_stay_open_if_the_audit_entry_cannot_be_saved()
    {
        using var other = await dashboard.VisitAsync();
        using var here = await dashboard.VisitAsync(other.User!);

        Assert.Equal(503, await WithoutEntriesAsync(() => here.PostStatusAsync("/admin/account?handler=Revoke")));
        Assert.Equal(200, await other.StatusAsync("/admin"));

        Assert.Equal(302, await here.PostStatusAsync("/admin/account?handler=Revoke"));
        Assert.Equal(302, await other.StatusAsync("/admin"));
    }

    [Fact]
    public async Task Dead_letters_are_discarded_and_recorded_even_if_the_browser_disconnects()
    {
        const int Count = 2000;
        using var visitor = await dashboard.VisitAsSuperuserAsync();
        await using var connection = await new ConnectionFactory { Uri = new Uri(dashboard.Broker) }.CreateConnectionAsync();
        await using var channel = await connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true)
        );
        await Task.WhenAll(
            Enumerable.Range(0, Count).Select(_ => channel.BasicPublishAsync("dead-letters", "main.dead", new byte[] { 1 }).AsTask())
        );

        using var leaving = new CancellationTokenSource();
        using var form = new FormUrlEncodedContent(
            new Dictionary<string, string>
            {
                ["queue"] = "main",
                ["everything"] = "true",
                ["sure"] = $"{Count}",
                ["__RequestVerificationToken"] = await visitor.TokenAsync(),
            }
        );
        var discard = visitor.Http.PostAsync(new Uri("/admin/deadletters/discard", UriKind.Relative), form, leaving.Token);
        await Eventually.IsTrueAsync(async () => (await DetailsAsync(visitor)).Count == 1, "the discard is in the audit log");
        await leaving.CancelAsync();
        await Record.ExceptionAsync(() => discard);

        var details = await Eventually.GetAsync(() => DetailsAsync(visitor), details => !details.Contains(AuditLog.Started.ToString()));
        Assert.Equal([$"{Count:N0} messages"], details);
        Assert.Equal(0u, await channel.CountAsync("main.dead"));
    }

    private Task<int> CountAsync(string word) =>
        dashboard.QueryAsync(db => db.Products.CountAsync(product => product.Title.Contains(word)));

    private Task<List<string>> DetailsAsync(Visitor visitor) =>
        dashboard.QueryAsync(db =>
            db.AuditLog.Where(entry => entry.Actor == visitor.User!.UserName && entry.Kind == AuditKind.DeadLetterDiscarded)
                .Select(entry => entry.Details)
                .ToListAsync()
        );

    /// <summary>Runs an action while the database rejects entries of the audit log, as with a full disk.</summary>
    private async Task<T> WithoutEntriesAsync<T>(Func<Task<T>> act)
    {
        await dashboard.QueryAsync(db =>
            db.Database.ExecuteSqlRawAsync(
                "CREATE TRIGGER refuse_entries BEFORE INSERT ON audit_log FOR EACH ROW SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1114"
            )
        );
        try
        {
            return await act();
        }
        finally
        {
            await dashboard.QueryAsync(db => db.Database.ExecuteSqlRawAsync("DROP TRIGGER refuse_entries"));
        }
    }
}
