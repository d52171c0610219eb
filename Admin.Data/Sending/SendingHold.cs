using System.Data.Common;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Dumps;

namespace Admin.Data.Sending;

/// <summary>
/// Stops the webhooks and weekly mails of a restored database. It can be a copy on a laptop, which must not speak for the real shop.
/// </summary>
public static class SendingHold
{
    /// <summary>Uses SQL instead of the model, because the backup can be of any version.</summary>
    public static async Task BeginAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        foreach (
            var table in (await DatabaseTables.ListAsync(connection, cancellationToken)).Intersect(["webhooks", "weekly_subscriptions"])
        )
        {
            await using var command = connection.CreateCommand();
            command.CommandText = $"UPDATE {table} SET is_held = TRUE";
            await command.ExecuteNonQueryAsync(cancellationToken);
        }
    }

    public static async Task<bool> ExistsAsync(AdminDbContext db, CancellationToken cancellationToken) =>
        await db.Webhooks.AnyAsync(row => row.IsHeld, cancellationToken)
        || await db.WeeklySubscriptions.AnyAsync(row => row.IsHeld, cancellationToken);

    /// <summary>Treats all webhooks and weekly mails as held, and ends that.</summary>
    public static async Task RestartAsync(AdminDbContext db, TimeProvider time, CancellationToken cancellationToken)
    {
        await db.Webhooks.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsHeld, true), cancellationToken);
        await db.WeeklySubscriptions.ExecuteUpdateAsync(set => set.SetProperty(row => row.IsHeld, true), cancellationToken);
        await EndAsync(db, time, cancellationToken);
    }

    /// <summary>Endpoints can know changes that the backup lacks, and users can have received the mail of the last week.</summary>
    public static async Task EndAsync(AdminDbContext db, TimeProvider time, CancellationToken cancellationToken)
    {
        var now = time.GetUtcNow().UtcDateTime;
        var sunday = WeeklySubscription.GetLastWeek(await ShopCalendar.ReadAsync(db, cancellationToken), time).To;
        await db
            .Webhooks.Where(row => row.IsHeld)
            .ExecuteUpdateAsync(set => set.SetProperty(row => row.IsHeld, false).SetProperty(row => row.ResetAt, now), cancellationToken);
        await db
            .WeeklySubscriptions.Where(row => row.IsHeld)
            .ExecuteUpdateAsync(
                set => set.SetProperty(row => row.IsHeld, false).SetProperty(row => row.DoneUntil, sunday),
                cancellationToken
            );
    }
}
