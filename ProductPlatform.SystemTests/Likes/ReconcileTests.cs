using Admin.Worker.Reconcile;
using Main.Data.Likes;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Messaging.Publishing;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Likes;

public sealed class ReconcileTests : IAsyncLifetime
{
    private static readonly TimeSpan SettlingTimeout = Eventually.Timeout;

    private FullPlatform _platform = null!;
    private int _product;

    public async Task InitializeAsync()
    {
        _platform = await FullPlatform.StartAsync();
        _product = await _platform.CreateProductAsync("liked", likes: 100);
        await _platform.WaitUntilProductsMatchAsync();
    }

    public async Task DisposeAsync() => await _platform.DisposeAsync();

    [Fact]
    public async Task No_false_difference_is_reported_under_load()
    {
        var likes = LikeManyAsync(1, 600);
        var reports = new List<LikeReport>();
        while (!likes.IsCompleted)
            reports.Add(await ReconcileAsync(repair: false));
        await likes;
        reports.Add(await ReconcileAsync(repair: false));

        Assert.All(reports, report => Assert.Empty(report.Differences));
        await WaitForCountAsync(700);
    }

    [Fact]
    public async Task An_artificial_difference_is_repaired_under_load()
    {
        await _platform.LikeAsync(_product, 10_001);
        await WaitForCountAsync(101);
        var likes = LikeManyAsync(1, 300);
        await _platform.AdminSqlAsync($"UPDATE product SET likes = likes + 7 WHERE id = {_product}");

        var report = await ReconcileAsync(repair: true);
        Assert.Equal(7, Assert.Single(report.Differences).Difference);
        await _platform.AdminSqlAsync($"UPDATE product SET likes = likes - 5 WHERE id = {_product}");
        report = await ReconcileAsync(repair: true);
        Assert.Equal(-5, Assert.Single(report.Differences).Difference);

        await likes;
        await WaitForCountAsync(401);
        Assert.Empty((await ReconcileAsync(repair: false)).Differences);
    }

    [Fact]
    public async Task A_lost_like_is_counted_and_its_late_message_is_ignored()
    {
        var lost = await LikeWithoutRelayAsync(1);

        var found = await ReconcileAsync(repair: false);
        Assert.Equal(-1, Assert.Single(found.Differences).Difference);
        await ReconcileAsync(repair: true);
        await WaitForCountAsync(101);

        await using var channel = await _platform.Scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", lost.MessageId.ToString());
        await _platform.LikeAsync(_product, 2);
        await WaitUntilAllAppliedAsync();
        await WaitForCountAsync(102);
        Assert.Empty((await ReconcileAsync(repair: false)).Differences);
    }

    [Fact]
    public async Task A_like_in_the_queue_is_pending_and_no_difference()
    {
        await _platform.AdminWorker.StopAsync();
        await _platform.LikeAsync(_product, 1);

        var report = await ReconcileAsync(repair: true, TimeSpan.FromSeconds(2));

        Assert.Empty(report.Differences);
        Assert.Equal(1, report.Pending);
        await _platform.Scenario.StartAdminWorkerAsync();
        await WaitForCountAsync(101);
    }

    [Fact]
    public async Task A_like_that_waits_for_the_broker_is_pending_and_no_difference()
    {
        await _platform.MainApi.StopAsync();
        await _platform.LikeAsync(_product, 1);

        var report = await ReconcileAsync(repair: true, TimeSpan.FromSeconds(2));

        Assert.Empty(report.Differences);
        Assert.Equal(1, report.Pending);
    }

    [Fact]
    public async Task Missing_inbox_rows_are_no_difference()
    {
        await _platform.LikeAsync(_product, 1);
        await _platform.LikeAsync(_product, 2);
        await WaitForCountAsync(102);
        await _platform.AdminSqlAsync($"DELETE FROM inbox");

        Assert.Empty((await ReconcileAsync(repair: false)).Differences);
    }

    [Fact]
    public async Task Likes_that_are_older_than_the_inbox_count_as_applied()
    {
        await OldLikeAsync(1);
        await _platform.AdminSqlAsync($"UPDATE product SET likes = likes + 1 WHERE id = {_product}");

        Assert.Empty((await ReconcileAsync(repair: false)).Differences);
    }

    [Fact]
    public async Task An_old_like_that_was_not_counted_is_repaired_and_its_dead_letter_is_ignored()
    {
        var old = await OldLikeAsync(1);

        await ReconcileAsync(repair: true);
        await WaitForCountAsync(101);

        await using var channel = await _platform.Scenario.OpenChannelAsync();
        await channel.SendAsync("admin", "product_liked", $"{_product}", old.ToString());
        await _platform.LikeAsync(_product, 2);
        await WaitUntilAllAppliedAsync();
        await WaitForCountAsync(102);
    }

    [Fact]
    public async Task Two_concurrent_reconciles_correct_a_difference_only_once()
    {
        await _platform.AdminSqlAsync($"UPDATE product SET likes = likes + 7 WHERE id = {_product}");

        var refusals = await Task.WhenAll(Enumerable.Range(0, 3).Select(_ => Record.ExceptionAsync(() => ReconcileAsync(repair: true))));

        Assert.Contains(null, refusals);
        await WaitForCountAsync(100);
    }

    [Fact]
    public async Task The_exit_code_is_2_for_a_difference_and_0_after_the_repair()
    {
        await _platform.AdminSqlAsync($"UPDATE product SET likes = likes + 7 WHERE id = {_product}");

        var found = await RunAsync("--json");
        var repaired = await RunAsync("--repair");
        var clean = await RunAsync();

        Assert.Equal((2, 0, 0), (found.ExitCode, repaired.ExitCode, clean.ExitCode));
        using var json = System.Text.Json.JsonDocument.Parse(found.StandardOutput);
        Assert.Equal(7, json.RootElement.GetProperty("differences")[0].GetProperty("difference").GetInt32());
        Assert.Equal(0, json.RootElement.GetProperty("onTheWay").GetInt32());
        Assert.Contains("no differences", clean.StandardOutput, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_Main_the_exit_code_is_1_and_the_error_has_instructions()
    {
        var nowhere = await OperatorProcess.RunAsync(_platform.Scenario, "Admin.Worker", "reconcile");

        Assert.Equal(1, nowhere.ExitCode);
        Assert.Contains("--main-url", nowhere.StandardError, StringComparison.Ordinal);
    }

    private Task<CliWrap.Buffered.BufferedCommandResult> RunAsync(params string[] options) =>
        OperatorProcess.RunAsync(_platform.Scenario, "Admin.Worker", ["reconcile", "--main-url", _platform.MainUrl.ToString(), .. options]);

    private async Task LikeManyAsync(int firstUser, int count)
    {
        for (var user = firstUser; user < firstUser + count; user++)
            Assert.Equal(LikeOutcome.Liked, await _platform.LikeAsync(_product, user));
    }

    private Task<LikeReport> ReconcileAsync(bool repair, TimeSpan? timeout = null) =>
        _platform.ReconcileAsync(repair, timeout ?? SettlingTimeout);

    /// <summary>Adds a like whose event is not published.</summary>
    private async Task<OutboxMessage> LikeWithoutRelayAsync(int user)
    {
        await _platform.MainApi.StopAsync();
        await _platform.LikeAsync(_product, user);
        await using var db = _platform.Scenario.OpenMain();
        var message = await db.Outbox.SingleAsync();
        await db.Outbox.ExecuteDeleteAsync();
        await _platform.Scenario.StartMainApiAsync();
        return message;
    }

    /// <summary>Adds a like that is a month old and not in Admin's inbox.</summary>
    private async Task<Guid> OldLikeAsync(int user)
    {
        var messageId = Guid.CreateVersion7(DateTimeOffset.UtcNow.AddDays(-30));
        await using var db = _platform.Scenario.OpenMain();
        db.Likes.Add(
            new ProductUser
            {
                UserId = user,
                ProductId = _product,
                MessageId = messageId,
            }
        );
        await db.SaveChangesAsync();
        return messageId;
    }

    /// <summary>Waits until the last like is applied, and with it all earlier messages.</summary>
    private Task WaitUntilAllAppliedAsync() =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var main = _platform.Scenario.OpenMain();
                await using var admin = _platform.Scenario.OpenAdmin();
                var likes = await main.Likes.Select(like => like.MessageId!.Value).ToListAsync();
                return await admin.Set<InboxMessage>().CountAsync(row => likes.Contains(row.MessageId)) == likes.Count;
            },
            "every like of Main is applied in Admin"
        );

    private Task WaitForCountAsync(ulong expected) =>
        Eventually.IsTrueAsync(
            async () =>
            {
                await using var db = _platform.Scenario.OpenAdmin();
                var likes = (await db.Products.SingleAsync(product => product.Id == _product)).Likes;
                return likes == expected;
            },
            $"{expected} likes are counted"
        );
}
