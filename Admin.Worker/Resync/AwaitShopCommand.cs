using Admin.Data.Products;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;

namespace Admin.Worker.Resync;

/// <summary>The command <c>await-shop</c> ends when Main.Worker has taken all of Admin's events.</summary>
internal static class AwaitShopCommand
{
    /// <summary>The command fails if the number of waiting events hasn't fallen for this long.</summary>
    private static readonly TimeSpan ProgressTimeout = TimeSpan.FromMinutes(1);

    private static readonly Option<bool> OnlyQueues = new("--only-queues")
    {
        Description = "Ignores the events that are still in the outbox.",
    };

    internal static Command Create() =>
        new Command("await-shop", "Waits until the shop has received all changes, for example after 'resync'.")
        {
            OnlyQueues,
        }.WithAction<AdminWorker>(
            (builder, _) => builder.AddDeadLetters(),
            async (services, parse, cancellationToken) =>
            {
                await WaitAsync(services, parse.GetValue(OnlyQueues), cancellationToken);
                return 0;
            }
        );

    private static async Task WaitAsync(IServiceProvider services, bool onlyQueues, CancellationToken cancellationToken)
    {
        var db = services.GetRequiredService<AdminDbContext>();
        var queues = services.GetRequiredService<QueueDepth>();
        var time = services.GetRequiredService<TimeProvider>();
        var fewest = long.MaxValue;
        var lastProgress = time.GetTimestamp();
        while (true)
        {
            var waiting = onlyQueues
                ? await ShopBacklog.CountQueuedAsync(queues, cancellationToken)
                : await ShopBacklog.CountAsync(db, queues, cancellationToken);
            if (waiting == 0)
                return;

            if (waiting < fewest)
            {
                fewest = waiting;
                lastProgress = time.GetTimestamp();
            }
            else if (time.GetElapsedTime(lastProgress) > ProgressTimeout)
            {
                throw new InvalidOperationException($"Events still wait: {waiting}. Check that Admin.Api and Main.Worker run.");
            }

            await Task.Delay(TimeSpan.FromMilliseconds(500), time, cancellationToken);
        }
    }
}
