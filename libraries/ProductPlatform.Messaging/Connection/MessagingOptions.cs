using System.ComponentModel.DataAnnotations;

namespace ProductPlatform.Messaging.Connection;

/// <summary>The type of the queues <c>main</c> and <c>admin</c>.</summary>
public enum QueueKind
{
    /// <summary>A quorum queue, which replicates messages and writes them to disk before it confirms them. This is the default.</summary>
    Quorum,

    /// <summary>A classic queue, for brokers that are shared with processes which declare classic queues.</summary>
    Classic,
}

/// <summary>Options for publishing and consuming; configuration section <c>Messaging</c>.</summary>
public sealed class MessagingOptions : IValidatableObject
{
    public const string SectionName = "Messaging";

    /// <summary>
    /// The time that a stopping consumer has to finish its current batch. A message that is neither in its queue nor applied after this
    /// time is lost, unless the database is unavailable.
    /// </summary>
    public static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(10);

    public QueueKind QueueType { get; set; } = QueueKind.Quorum;

    /// <summary>
    /// True if a policy of the broker removes the delivery limit of <c>main</c> and <c>admin</c>. The queues are then declared without a
    /// limit argument, as other processes declare them. If false, a queue argument removes the limit on RabbitMQ 4 and later.
    /// </summary>
    public bool DeliveryLimitPolicy { get; set; }

    /// <summary>False for queues that do not survive a restart of the broker, as in the Python services. Only for classic queues.</summary>
    public bool Durable { get; set; } = true;

    /// <summary>True to send the event name in <c>content_type</c>, where the Python consumers read it.</summary>
    public bool LegacyContentType { get; set; }

    /// <summary>A PEM file with the trusted authorities of an amqps:// broker. By default, those that this machine trusts.</summary>
    public string? CaFile { get; set; }

    /// <summary>The maximum number of unacknowledged deliveries. A quorum queue allows up to 2,000.</summary>
    [Range(1, 2000)]
    public int Prefetch { get; set; } = 400;

    /// <summary>The maximum number of messages that are applied in one transaction.</summary>
    [Range(1, 1000)]
    public int BatchSize { get; set; } = 200;

    /// <summary>How long an incomplete batch waits for more messages.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "00:00:01")]
    public TimeSpan BatchDelay { get; set; } = TimeSpan.FromMilliseconds(5);

    /// <summary>
    /// The maximum number of messages that wait for a confirm. Above 256, the client can stall when the broker restarts
    /// (rabbitmq-dotnet-client #1930).
    /// </summary>
    [Range(1, 256)]
    public int PublishWindow { get; set; } = 256;

    /// <summary>How long to wait for a confirm. After that, the publisher closes the connection and publishes the message again.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:05:00")]
    public TimeSpan ConfirmTimeout { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>How long a consumer waits for a message before it registers again. The broker can lose a consumer silently.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "00:05:00")]
    public TimeSpan ConsumerSilence { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>
    /// The broker's <c>consumer_disconnected_timeout</c>: how long RabbitMQ 4.3 and later keep the unacknowledged messages of a lost node.
    /// The next consumer of product events waits for them. The default is that of the broker.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00", "01:00:00")]
    public TimeSpan ConsumerDisconnectedTimeout { get; set; } = TimeSpan.FromSeconds(60);

    /// <summary>The maximum number of outbox rows that are published in one batch.</summary>
    [Range(1, 5000)]
    public int RelayBatchSize { get; set; } = 500;

    /// <summary>
    /// How often the relay reads the outbox when no commit of this process wakes it. While no event is waiting, the interval increases to
    /// about a second.
    /// </summary>
    [Range(typeof(TimeSpan), "00:00:00.010", "00:01:00")]
    public TimeSpan PollInterval { get; set; } = TimeSpan.FromMilliseconds(100);

    /// <summary>The health check reports Degraded while an event waits longer than this to be published.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan OutboxAgeLimit { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>The health check reports Degraded if a queue has had no consumer, or no fewer waiting messages, for longer than this.</summary>
    [Range(typeof(TimeSpan), "00:00:00", "1.00:00:00")]
    public TimeSpan NoConsumerLimit { get; set; } = TimeSpan.FromSeconds(10);

    /// <summary>The health check reports Degraded while a worker holds a message, or one waits without a worker, for longer than this.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "1.00:00:00")]
    public TimeSpan QueueAgeLimit { get; set; } = TimeSpan.FromSeconds(30);

    /// <summary>How often a message can fail while the database works, before it is moved to the dead-letter queue.</summary>
    [Range(1, 100)]
    public int MaxAttempts { get; set; } = 5;

    /// <summary>How long the IDs of processed messages are kept to detect duplicates.</summary>
    [Range(typeof(TimeSpan), "01:00:00", "366.00:00:00")]
    public TimeSpan InboxRetention { get; set; } = TimeSpan.FromDays(14);

    /// <summary>How often a process declares the exchanges and bindings again.</summary>
    internal TimeSpan RenewalInterval { get; set; } = TimeSpan.FromSeconds(20);

    public IEnumerable<ValidationResult> Validate(ValidationContext validationContext)
    {
        if (QueueType == QueueKind.Quorum && !Durable)
        {
            yield return new ValidationResult(
                "A quorum queue is always durable: set Messaging:QueueType to Classic, or Messaging:Durable to true.",
                [nameof(Durable)]
            );
        }

        if (Prefetch < BatchSize)
        {
            yield return new ValidationResult(
                "Messaging:Prefetch must be at least Messaging:BatchSize, or a batch can never be full.",
                [nameof(Prefetch)]
            );
        }
    }
}
