using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Database.Retention;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>Tests that each table has a retention rule or another limit.</summary>
[Trait("Category", "BothServers")]
public sealed class TableSizeTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    public async Task InitializeAsync() => _scenario = await Scenario.CreateAsync();

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task Every_Admin_table_has_a_limited_size() =>
        await AssertAllTablesAreLimitedAsync(
            await _scenario.StartAdminWorkerAsync(),
            _scenario.OpenAdmin(),
            [
                // Users create these rows.
                "product",
                "users",
                "groups",
                "group_permissions",
                "user_permissions",
                "user_groups",
                "user_logins",
                "weekly_subscriptions",
                // Twenty endpoints, each with its last attempts.
                "webhooks",
                "webhook_attempts",
                // At most fifty for each user.
                "saved_filters",
                // Ten for each user, and a user's expired codes are deleted with the next one.
                "recovery_codes",
                "used_codes",
                // Confirmed events are deleted, only the last hundred replays are kept, and the others have a fixed size.
                "outbox",
                "dead_letter_replay",
                "reconcile_fence",
                "consistency",
                "stuck_messages",
                "current_import",
                "product_feed",
                "shop",
                "text_pages",
                "deleted_pages",
                "earlier_pages",
                "product_changes",
                // Admin.Worker deletes the rows of unused pictures together with their files.
                "picture_file_names",
                "gallery_pictures",
                "pictures",
                // Each round of the comparison replaces the rows.
                "consistency_differences",
                // A new key every three months.
                "protection_keys",
            ]
        );

    [Fact]
    public async Task Every_Main_table_has_a_limited_size() =>
        await AssertAllTablesAreLimitedAsync(
            await _scenario.StartMainWorkerAsync(),
            _scenario.OpenMain(),
            [
                // A row for each product that the owner has created, and one for each of its likers.
                "product",
                "product_user",
                "outbox",
                "product_changes",
                "protection_keys",
                "shop",
                "stuck_messages",
                "text_pages",
            ]
        );

    private static async Task AssertAllTablesAreLimitedAsync<TContext>(IHost worker, TContext db, string[] bounded)
        where TContext : DbContext
    {
        await using (db)
        {
            var tables = db.Model.GetEntityTypes().Select(type => type.GetTableName()!).Distinct();
            var rules = worker.Services.GetServices<RetentionRule<TContext>>().Select(rule => rule.Table);
            Assert.Equal(tables.Order(), rules.Concat(bounded).Distinct().Order());
        }
    }
}
