using RabbitMQ.Client;

namespace ProductPlatform.Scenarios.Injection;

/// <summary>Timestamps of messages that are not valid numbers of seconds since 1970.</summary>
internal static class OddTimestamps
{
    private static readonly long[] Odd =
    [
        0,
        // Milliseconds, as in JavaScript and Java.
        1_795_782_861_449,
        // All 64 bits are set, which is the highest value in AMQP, where timestamps are unsigned.
        -1,
        long.MinValue,
        long.MaxValue,
        // The year 10000, which .NET doesn't support, and a time in about 500 years.
        253_402_300_800,
        16_725_225_600,
    ];

    internal static AmqpTimestamp Next(Random random) => new(Odd[random.Next(Odd.Length)]);
}
