namespace ProductPlatform.Messaging.Contracts;

/// <summary>A lost event that Admin gives to Main.Worker directly. Its type, version and body are those of a message.</summary>
public sealed record RepeatedEvent(string Type, long? Version, ReadOnlyMemory<byte> Body)
{
    /// <returns>Null if the event is of another type.</returns>
    /// <exception cref="InvalidMessageException">The body or the version is not valid.</exception>
    public TEvent? ReadAs<TEvent>()
        where TEvent : class, IIncomingEvent<TEvent>
    {
        var properties = new BasicProperties
        {
            AppId = ProductEvent.OwnProducer,
            Headers = new Dictionary<string, object?> { [MessageHeaders.Version] = Version },
        };
        return TEvent.Read(Type, new IncomingMessage(properties, Body));
    }
}

/// <summary>Why a lost event can't be applied.</summary>
public sealed record RepairRefusal(string Reason, bool IsLock)
{
    public static RepairRefusal From(Exception exception) =>
        new($"{DatabaseCause.Describe(exception)}. {exception.GetBaseException().Message}", DatabaseFailure.IsLockTimeout(exception));
}
