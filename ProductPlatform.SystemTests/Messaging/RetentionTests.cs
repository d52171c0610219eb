using System.Diagnostics.Metrics;
using Admin.Data;
using Admin.Data.Actions;
using Admin.Data.Audit;
using Admin.Data.Auth;
using Admin.Data.Insights;
using Admin.Data.Likes;
using Admin.Data.Products;
using Admin.Data.Users;
using Main.Data;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;
using ProductPlatform.Database.Retention;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;
using MainProduct = Main.Data.Products.Product;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests that expired data is deleted.</summary>
[Trait("Category", "BothServers")]
public sealed class RetentionTests : IAsyncLifetime
{
    private static readonly DateTime Now = DateTime.UtcNow;
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Ids_of_messages_are_deleted_when_a_redelivery_is_no_longer_possible()
    {
        var worker = await _scenario.StartAdminWorkerAsync();
        await using (var db = _scenario.OpenAdmin())
        {
            db.AddRange(Enumerable.Range(0, 2500).Select(_ => new InboxMessage(Guid.CreateVersion7(), Now.AddDays(-15))));
            db.AddRange(Enumerable.Range(0, 3).Select(_ => new InboxMessage(Guid.CreateVersion7(), Now.AddDays(-13))));
            db.Add(new UnacknowledgedMessage(Guid.CreateVersion7(), Guid.NewGuid(), Now.AddDays(-15)));
            db.Add(new UnacknowledgedMessage(Guid.CreateVersion7(), Guid.NewGuid(), Now));
            await db.SaveChangesAsync();
        }

        var deleted = await DeleteExpiredAsync<AdminDbContext>(worker);

        await using var after = _scenario.OpenAdmin();
        Assert.Equal((3, 1), (await after.Set<InboxMessage>().CountAsync(), await after.Set<UnacknowledgedMessage>().CountAsync()));
        Assert.Equal((2500, 1), (deleted["inbox"], deleted["inbox_unacknowledged"]));
    }

    [Fact]
    public async Task Admin_remembers_an_added_draft_longer_than_a_browser_keeps_it()
    {
        var worker = await _scenario.StartAdminWorkerAsync();
        var kept = ActionKey.ForDraft(1, "vase");
        await using var db = _scenario.OpenAdmin();
        db.AddRange(Confirm(kept, 89), Confirm(ActionKey.ForDraft(1, "jug"), 91), Confirm(ActionKey.Create(["form"], []), 8));
        await db.SaveChangesAsync();

        await DeleteExpiredAsync<AdminDbContext>(worker);

        Assert.Equal([kept.Id], await db.Set<ConfirmedAction>().Select(action => action.Id).ToListAsync());

        static ConfirmedAction Confirm(ActionKey key, int daysAgo) =>
            new()
            {
                Id = key.Id,
                Content = key.Content,
                StartedAt = Now.AddDays(-daysAgo),
            };
    }

    [Fact]
    public async Task Admin_deletes_data_that_is_older_than_configured()
    {
        var worker = await _scenario.StartAdminWorkerAsync(
            ("Retention:ProductHistory", "10.00:00:00"),
            ("Retention:HourlyLikes", "20.00:00:00"),
            ("Retention:Visits", "50.00:00:00"),
            ("Retention:Searches", "60.00:00:00"),
            ("Retention:AuditLog", "30.00:00:00"),
            ("Retention:EndedTokens", "40.00:00:00")
        );
        await using (var db = _scenario.OpenAdmin())
        {
            db.AddRange(Revision(1, 11), Revision(1, 9), Hour(21), Hour(19), Audit(31), Audit(29));
            var today = DateOnly.FromDateTime(Now);
            db.AddRange(new ProductVisits { Day = today.AddDays(-52) }, new ProductVisits { Day = today.AddDays(-49), Views = 49 });
            db.AddRange(new SearchCount { Day = today.AddDays(-62) }, new SearchCount { Day = today.AddDays(-59), Searches = 59 });
            var owner = new User
            {
                Name = "owner",
                UserName = "owner",
                Email = "owner@example.org",
            };
            db.Add(owner);
            await db.SaveChangesAsync();
            db.AddRange(
                Token(1, owner, revoked: 41),
                Token(2, owner, revoked: 39),
                Token(3, owner, expires: 41),
                Token(4, owner, expires: 39),
                Token(5, owner)
            );
            db.AddRange(Session("over", owner, 31), Session("perhaps open", owner, 29));
            db.AddRange(Failure(25), Failure(23));
            await db.SaveChangesAsync();
        }

        await DeleteExpiredAsync<AdminDbContext>(worker);

        await using var after = _scenario.OpenAdmin();
        Assert.Equal(Now.AddDays(-9), Assert.Single(await after.ProductHistory.ToListAsync()).ChangedAt, TimeSpan.FromSeconds(1));
        Assert.Equal(Now.AddDays(-19), Assert.Single(await after.LikePeriods.ToListAsync()).Start, TimeSpan.FromSeconds(1));
        Assert.Equal(Now.AddDays(-29), Assert.Single(await after.AuditLog.ToListAsync()).At, TimeSpan.FromSeconds(1));
        Assert.Equal((49, 59), ((await after.ProductVisits.SingleAsync()).Views, (await after.Searches.SingleAsync()).Searches));
        Assert.Equal(["2", "4", "5"], await after.ApiTokens.OrderBy(token => token.Name).Select(token => token.Name).ToListAsync());
        Assert.Equal("perhaps open", Assert.Single(await after.Sessions.ToListAsync()).Id);
        Assert.Equal(Now.AddHours(-23), Assert.Single(await after.SignInFailures.ToListAsync()).At, TimeSpan.FromSeconds(1));
    }

    [Fact]
    public async Task Main_keeps_a_product_and_its_likes_however_long_it_is_out_of_the_shop()
    {
        // An installation can still have this setting, which has no effect.
        var worker = await _scenario.StartMainWorkerAsync(("Retention:DeletedProducts", "400.00:00:00"));
        await using var db = _scenario.OpenMain();
        db.Add(Deleted(1, days: 4000));
        db.AddRange(Enumerable.Range(1, 3).Select(user => new ProductUser { UserId = user, ProductId = 1 }));
        await db.SaveChangesAsync();

        await DeleteExpiredAsync<MainDbContext>(worker);

        Assert.Equal((1, 3), (await db.Products.CountAsync(), await db.Likes.CountAsync()));
    }

    [Theory]
    [InlineData("Retention:ProductHistory", "366.00:00:00")]
    [InlineData("Retention:AuditLog", "00:00:00")]
    public async Task Admin_rejects_retention_settings_that_are_out_of_range(string key, string value) =>
        await Assert.ThrowsAsync<OptionsValidationException>(() => _scenario.StartAdminWorkerAsync((key, value)));

    /// <summary>Deletes expired rows like the worker's timer and returns their numbers from the metric.</summary>
    private static async Task<Dictionary<string, long>> DeleteExpiredAsync<TContext>(IHost worker)
        where TContext : DbContext
    {
        Dictionary<string, long> deleted = [];
        var meters = worker.Services.GetRequiredService<IMeterFactory>();
        using var listener = new MeterListener
        {
            InstrumentPublished = (instrument, it) =>
            {
                if (instrument.Name == "retention.deleted" && instrument.Meter.Scope == meters)
                    it.EnableMeasurementEvents(instrument);
            },
        };
        listener.SetMeasurementEventCallback<long>(
            (_, count, tags, _) =>
            {
                var table = (string)tags[0].Value!;
                deleted[table] = deleted.GetValueOrDefault(table) + count;
            }
        );
        listener.Start();
        await worker
            .Services.GetServices<IHostedService>()
            .OfType<RetentionService<TContext>>()
            .Single()
            .RunOnceAsync(CancellationToken.None);
        return deleted;
    }

    private static ProductRevision Revision(int product, int days) =>
        new()
        {
            ProductId = product,
            Version = 100 - days,
            Kind = RevisionKind.Updated,
            Title = "t",
            Image = "i",
            Actor = "a",
            ChangedAt = Now.AddDays(-days),
        };

    private static LikePeriod Hour(int days) =>
        new()
        {
            ProductId = 1,
            Start = Now.AddDays(-days),
            Likes = 1,
        };

    private static AuditEntry Audit(int days) =>
        new()
        {
            At = Now.AddDays(-days),
            Kind = AuditKind.SignedIn,
            Actor = "a",
            Address = "",
            Subject = "",
            Details = "",
        };

    private static ApiToken Token(byte number, User owner, int? revoked = null, int? expires = null) =>
        new()
        {
            Name = $"{number}",
            Prefix = "p",
            Hash = [.. Enumerable.Repeat(number, 32)],
            Scopes = "",
            OwnerId = owner.Id,
            CreatedAt = Now.AddDays(-100),
            RevokedAt = revoked is { } revokedDays ? Now.AddDays(-revokedDays) : null,
            ExpiresAt = expires is { } expiredDays ? Now.AddDays(-expiredDays) : null,
        };

    private static UserSession Session(string id, User user, int days) =>
        new()
        {
            Id = id,
            UserId = user.Id,
            Stamp = "",
            StartedAt = Now.AddDays(-days),
            LastSeenAt = Now,
            Address = "",
            Browser = "",
        };

    private static SignInFailure Failure(int hours) =>
        new()
        {
            Account = "a",
            Address = "b",
            At = Now.AddHours(-hours),
        };

    private static MainProduct Deleted(int id, int days) =>
        new()
        {
            Id = id,
            Title = "t",
            Image = "i",
            Version = 2,
            DeletedAt = Now.AddDays(-days),
        };
}
