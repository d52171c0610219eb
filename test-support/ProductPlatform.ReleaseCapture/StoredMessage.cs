using System.Text;
using System.Text.Json.Nodes;
using RabbitMQ.Client;

namespace ProductPlatform.ReleaseCapture;

/// <summary>A message as the broker has delivered it.</summary>
internal sealed record StoredMessage(
    string Exchange,
    string RoutingKey,
    string? Type,
    string? ContentType,
    string? MessageId,
    string? AppId,
    long Timestamp,
    bool Persistent,
    Dictionary<string, StoredHeader> Headers,
    string Body
)
{
    public static StoredMessage From(BasicGetResult message)
    {
        var properties = message.BasicProperties;
        return new StoredMessage(
            message.Exchange,
            message.RoutingKey,
            properties.Type,
            properties.ContentType,
            properties.MessageId,
            properties.AppId,
            properties.Timestamp.UnixTime,
            properties.Persistent,
            properties.Headers?.ToDictionary(header => header.Key, header => StoredHeader.From(header.Value)) ?? [],
            Encoding.UTF8.GetString(message.Body.Span)
        );
    }

    public ValueTask PublishAsync(IChannel channel)
    {
        var properties = new BasicProperties
        {
            Type = Type,
            ContentType = ContentType,
            MessageId = MessageId,
            AppId = AppId,
            Timestamp = new AmqpTimestamp(Timestamp),
            Persistent = Persistent,
            Headers = Headers.ToDictionary(header => header.Key, header => (object?)header.Value.ToAmqp()),
        };
        return channel.BasicPublishAsync(Exchange, RoutingKey, mandatory: true, properties, Encoding.UTF8.GetBytes(Body));
    }
}

/// <summary>The value of a header with its AMQP type, which JSON would lose.</summary>
internal sealed record StoredHeader(string Type, JsonValue Value)
{
    public static StoredHeader From(object? value) =>
        value switch
        {
            byte[] text => new("text", JsonValue.Create(Encoding.UTF8.GetString(text))),
            int number => new("int32", JsonValue.Create(number)),
            long number => new("int64", JsonValue.Create(number)),
            _ => throw new NotSupportedException($"Add the header type {value?.GetType()} to {nameof(StoredHeader)}."),
        };

    public object ToAmqp() =>
        Type switch
        {
            "int32" => Value.GetValue<int>(),
            "int64" => Value.GetValue<long>(),
            _ => Value.GetValue<string>(),
        };
}
