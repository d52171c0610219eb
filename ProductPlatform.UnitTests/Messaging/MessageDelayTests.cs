using ProductPlatform.Messaging.Connection;
using RabbitMQ.Client;

namespace ProductPlatform.UnitTests.Messaging;

public sealed class MessageDelayTests
{
    [Theory]
    [InlineData(0, 30)]
    [InlineData(-3600, 1000)]
    public void The_delay_has_milliseconds_unless_the_ID_is_of_another_time(int secondsOfId, int expectedMilliseconds)
    {
        var sent = new DateTimeOffset(2027, 1, 2, 12, 0, 0, 990, TimeSpan.Zero);
        var message = new BasicProperties
        {
            MessageId = $"{Guid.CreateVersion7(sent.AddSeconds(secondsOfId))}",
            Timestamp = new AmqpTimestamp(sent.ToUnixTimeSeconds()),
        };

        Assert.Equal(TimeSpan.FromMilliseconds(expectedMilliseconds), MessagingMetrics.GetLag(message, sent.AddMilliseconds(30)));
    }
}
