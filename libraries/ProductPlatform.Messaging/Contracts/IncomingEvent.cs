namespace ProductPlatform.Messaging.Contracts;

/// <summary>A valid event that was read from a message.</summary>
public interface IIncomingEvent
{
    /// <summary>The product of the event, or 0 if it has none. Events of different products are independent of each other.</summary>
    int ProductId => 0;

    /// <summary>Whether this event and the other events of its product must be applied in order of arrival.</summary>
    bool IsOrdered => false;
}

/// <summary>An event type, or several event types of one queue, that a consumer reads and passes to its handler.</summary>
public interface IIncomingEvent<TSelf> : IIncomingEvent
    where TSelf : class, IIncomingEvent<TSelf>
{
    /// <summary>The topic exchange to which the events are published; null if they are sent directly to a queue.</summary>
    static abstract string? Exchange { get; }

    /// <summary>
    /// Whether only one process at a time can consume the queue. Several consumers do not preserve the order
    /// (https://www.rabbitmq.com/docs/queues#message-ordering).
    /// </summary>
    static virtual bool NeedsSingleConsumer => false;

    /// <returns>Null if this type does not support the event <paramref name="name"/>.</returns>
    /// <exception cref="InvalidMessageException">The body or a header is not valid for the event.</exception>
    static abstract TSelf? Read(string? name, IncomingMessage message);
}

/// <summary>The message can never be processed. The text of the exception is stored as the reason of the dead letter.</summary>
public sealed class InvalidMessageException(string reason) : Exception(reason);
