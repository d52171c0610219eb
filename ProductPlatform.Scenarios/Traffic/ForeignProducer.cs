using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Exceptions;

namespace ProductPlatform.Scenarios.Traffic;

/// <summary>
/// Publishes directly to the queues, like the Python services: the name of the event is in content_type, and there is no message ID or
/// version. Some likes have an ID, and some messages have an invalid timestamp. A like with an ID must be counted exactly once. A like
/// without an ID can be counted again if a fault of the broker loses its acknowledgement. Each like is for a different product, so the
/// product's count shows how often the like was counted.
/// </summary>
internal sealed class ForeignProducer(Scenario scenario, Faults faults, ChaosOptions options) : IAsyncDisposable
{
    private static readonly TimeSpan ConfirmTimeout = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan WatchInterval = TimeSpan.FromMilliseconds(500);
    private readonly ConcurrentDictionary<int, ForeignLike> _likes = new();
    private IConnection? _connection;
    private IChannel? _channel;
    private int _updates;
    private int _odd;

    /// <summary>The sent likes by product.</summary>
    internal IReadOnlyDictionary<int, ForeignLike> Likes => _likes;

    /// <summary>The number of confirmed messages of each kind.</summary>
    internal IReadOnlyDictionary<string, int> Counts =>
        new Dictionary<string, int>
        {
            ["likes sent without an ID"] = _likes.Values.Count(like => like.Confirmed && !like.HasId),
            ["product updates sent without an ID and version"] = _updates,
            ["messages sent with an invalid timestamp"] = _odd,
        };

    internal Task RunAsync(CancellationToken stopping) => Task.WhenAll(SendAsync(stopping), WatchAsync(stopping));

    /// <summary>Returns the number of faults that can have lost the acknowledgement of a like without an ID.</summary>
    internal int CountFaultsDuring(ForeignLike like) =>
        like.HasId ? 0 : (((like.After ?? faults.BrokerFaultTransitions) + 1) / 2) - (like.Before / 2);

    public async ValueTask DisposeAsync()
    {
        if (_connection is not null)
            await _connection.DisposeAsync();
    }

    private async Task SendAsync(CancellationToken stopping)
    {
        var random = options.RandomFor("foreign producer");
        for (var product = 1; product <= TestCatalogue.Size && !stopping.IsCancellationRequested; product++)
        {
            await UpdateAsync(product, random);
            await LikeAsync(product, random);
            await Task.Delay(random.Next(500), CancellationToken.None);
        }
    }

    /// <summary>
    /// Publishes an update until it succeeds. Repeating it is safe. An update without a version always replaces the stored product.
    /// </summary>
    private async Task UpdateAsync(int product, Random random)
    {
        var title = $"Updated by an old producer: {product}";
        while (true)
        {
            try
            {
                if (!await SetTitleAsync(product, title))
                    throw new IOException("The database is read-only.");
                await PublishAsync(
                    "main",
                    Properties("product_updated", random),
                    new
                    {
                        id = product,
                        title,
                        image = TestCatalogue.Image,
                        likes = 0,
                    }
                );
                _updates++;
                return;
            }
            catch (Exception failure) when (IsFault(failure))
            {
                await Task.Delay(random.Next(200), CancellationToken.None);
            }
        }
    }

    /// <summary>Doesn't write while the server is read-only. The administrator could, but the write would not be replicated.</summary>
    private async Task<bool> SetTitleAsync(int product, string title)
    {
        await using var db = scenario.OpenAdmin();
        return await db.Database.ExecuteSqlAsync(
                $"UPDATE product SET title = {title} WHERE id = {product} AND CAST(@@GLOBAL.read_only AS CHAR) IN ('0', 'OFF')"
            ) == 1;
    }

    /// <summary>Publishes a like once. Without an ID, a repeated message would be another like.</summary>
    private async Task LikeAsync(int product, Random random)
    {
        var properties = Properties("product_liked", random);
        if (random.Next(3) == 0)
            properties.MessageId = Guid.NewGuid().ToString();
        var like = new ForeignLike(
            Fingerprints.Create(properties, Encoding.UTF8.GetBytes($"{product}")),
            properties.IsMessageIdPresent(),
            faults.BrokerFaultTransitions
        );
        _likes[product] = like;
        try
        {
            await PublishAsync("admin", properties, product);
            like.Confirmed = true;
        }
        catch (Exception failure) when (IsFault(failure))
        {
            // The broker may have stored the message or not.
        }
    }

    private static BasicProperties Properties(string name, Random random)
    {
        var properties = new BasicProperties { ContentType = name };
        if (random.Next(3) == 0)
            properties.Timestamp = OddTimestamps.Next(random);
        return properties;
    }

    private async Task PublishAsync(string queue, BasicProperties properties, object body)
    {
        if (_channel is not { IsOpen: true })
            await ConnectAsync();
        await _channel!
            .BasicPublishAsync("", queue, mandatory: true, properties, JsonSerializer.SerializeToUtf8Bytes(body))
            .AsTask()
            .WaitAsync(ConfirmTimeout);
        if (properties.IsTimestampPresent())
            _odd++;
    }

    private async Task ConnectAsync()
    {
        await DisposeAsync();
        _connection = await new ConnectionFactory
        {
            Uri = new Uri(scenario.Broker),
            AutomaticRecoveryEnabled = false,
        }.CreateConnectionAsync();
        _channel = await _connection.CreateChannelAsync(
            new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: true)
        );
    }

    /// <summary>
    /// Records when a like is acknowledged: it is counted, and its row in inbox_unacknowledged is deleted. The acknowledgement may still be
    /// on its way to the broker, so faults until the next check also count.
    /// </summary>
    private async Task WatchAsync(CancellationToken stopping)
    {
        List<ForeignLike> acknowledged = [];
        while (!stopping.IsCancellationRequested)
        {
            try
            {
                await using var db = scenario.OpenAdmin();
                var bounds = faults.BrokerFaultTransitions;
                acknowledged.ForEach(like => like.After = bounds);
                var open = _likes.Where(like => like.Value.After is null).ToDictionary();
                var counted = await db
                    .Products.AsNoTracking()
                    .Where(product => open.Keys.Contains(product.Id) && product.Likes > 0)
                    .Select(product => product.Id)
                    .ToListAsync(CancellationToken.None);
                var fingerprints = counted.Select(product => open[product].Fingerprint).ToList();
                var unacknowledged = await db.Set<UnacknowledgedMessage>()
                    .Where(row => fingerprints.Contains(row.Fingerprint))
                    .Select(row => row.Fingerprint)
                    .ToListAsync(CancellationToken.None);
                acknowledged = [.. counted.Select(product => open[product]).Where(like => !unacknowledged.Contains(like.Fingerprint))];
            }
            catch (Exception failure) when (IsFault(failure))
            {
                // The database is unavailable. The next check finds the acknowledged likes.
            }

            await Task.Delay(WatchInterval, stopping).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private static bool IsFault(Exception failure) =>
        DatabaseFailure.IsDatabaseError(failure)
        || failure is RabbitMQClientException or IOException or TimeoutException or ObjectDisposedException or OperationCanceledException;
}
