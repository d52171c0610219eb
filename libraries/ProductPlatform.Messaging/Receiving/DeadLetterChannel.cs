using System.Collections.Concurrent;
using System.Text.Json;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>Publishes dead letters unchanged. It tracks the confirms itself, because the client's tracking adds a header.</summary>
internal sealed class DeadLetterChannel : IAsyncDisposable
{
    private readonly IConnection _connection;
    private readonly IChannel _channel;
    private readonly ConcurrentDictionary<ulong, TaskCompletionSource> _unconfirmed = new();

    private DeadLetterChannel(IConnection connection, IChannel channel)
    {
        (_connection, _channel) = (connection, channel);
        channel.BasicAcksAsync += (_, ack) => SettleAsync(ack.DeliveryTag, ack.Multiple, problem: null);
        channel.BasicNacksAsync += (_, nack) => SettleAsync(nack.DeliveryTag, nack.Multiple, "The broker rejected a dead letter.");

        // A return contains no sequence number, so all unconfirmed messages fail.
        channel.BasicReturnAsync += (_, returned) =>
            SettleAsync(ulong.MaxValue, multiple: true, $"The broker returned a dead letter: {returned.ReplyText}.");
        channel.ChannelShutdownAsync += (_, shutdown) =>
            SettleAsync(ulong.MaxValue, multiple: true, $"The channel for dead letters was closed: {shutdown.ReplyText}");
    }

    /// <summary>Opens a connection and declares the topology, because the dead-letter queue may have been deleted.</summary>
    internal static async Task<DeadLetterChannel> OpenAsync(
        BrokerSession session,
        MessagingOptions options,
        CancellationToken cancellationToken
    )
    {
        var connection = await session.OpenPublisherAsync(cancellationToken);
        try
        {
            await TopologyDeclaration.DeclareAsync(connection, session.Layout, options, cancellationToken);
            var confirms = new CreateChannelOptions(publisherConfirmationsEnabled: true, publisherConfirmationTrackingEnabled: false);
            return new DeadLetterChannel(connection, await connection.CreateChannelAsync(confirms, cancellationToken));
        }
        catch
        {
            await connection.CloseWithTimeoutAsync();
            throw;
        }
    }

    /// <summary>
    /// Publishes messages and waits until the broker confirms or rejects each one, or the channel closes. There is no timeout, because a message
    /// that is published again after a late confirm would be stored twice. Do not use the channel again after a problem.
    /// </summary>
    /// <param name="stored">Receives the stored messages, even if others cause an exception.</param>
    internal async Task StoreAsync(string queue, List<Delivery> dead, List<Delivery> stored, DateTimeOffset now)
    {
        Dictionary<Delivery, Task> confirms = [];
        try
        {
            foreach (var delivery in dead)
            {
                var confirmed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
                _unconfirmed[await _channel.GetNextPublishSequenceNumberAsync()] = confirmed;
                confirms.Add(delivery, confirmed.Task);
                var headers = DeadLetterHeaders.Create(queue, delivery, now, _connection.FrameMax);
                var properties = DeadLetterHeaders.CreateProperties(delivery.Properties, headers);
                var publishing = _channel
                    .BasicPublishAsync(Topology.DeadLetterExchange, Topology.DeadQueue(queue), mandatory: true, properties, delivery.Body)
                    .AsTask();

                // A publish may never complete if the connection is lost.
                if (await Task.WhenAny(publishing, confirmed.Task) == publishing)
                    await publishing;
            }

            await Task.WhenAll(confirms.Values);
        }
        finally
        {
            stored.AddRange(confirms.Where(confirm => confirm.Value.IsCompletedSuccessfully).Select(confirm => confirm.Key));
        }
    }

    /// <summary>Sends the outcome of a replayed message. The broker drops it if the operator does not wait for it.</summary>
    internal ValueTask ReportAsync(string replayQueue, ReplayOutcomeMessage outcome) =>
        _channel.BasicPublishAsync("", replayQueue, mandatory: false, new BasicProperties(), JsonSerializer.SerializeToUtf8Bytes(outcome));

    public ValueTask DisposeAsync() => _connection.CloseWithTimeoutAsync();

    private Task SettleAsync(ulong tag, bool multiple, string? problem)
    {
        foreach (var settled in _unconfirmed.Keys.Where(key => key == tag || (multiple && key < tag)))
        {
            if (!_unconfirmed.TryRemove(settled, out var confirmed))
                continue;

            if (problem is null)
                confirmed.TrySetResult();
            else
                confirmed.TrySetException(new IOException(problem));
        }

        return Task.CompletedTask;
    }
}
