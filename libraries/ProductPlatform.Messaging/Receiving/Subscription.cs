using System.Text.RegularExpressions;

namespace ProductPlatform.Messaging.Receiving;

/// <summary>A queue for which this process has added a consumer. Commands and reports find the queues of a worker by these services.</summary>
public sealed partial class Subscription
{
    private Subscription(string name, Type events, BrokerLayout layout)
    {
        Name = name;
        Events = events;
        Layout = layout;
    }

    public string Name { get; }

    internal Type Events { get; }

    internal BrokerLayout Layout { get; }

    /// <summary>The endings that are refused are those of the dead-letter queue and of the lock.</summary>
    [GeneratedRegex(@"^[a-z][a-z0-9_-]{0,49}(\.(?!(dead|consumer)\z)[a-z0-9_-]{1,50})?\z", RegexOptions.ExplicitCapture, 5000)]
    private static partial Regex ValidName { get; }

    public static List<Subscription> Find(IServiceCollection services) =>
        [
            .. services
                .Where(service => service.ServiceType == typeof(Subscription))
                .Select(service => (Subscription)service.ImplementationInstance!),
        ];

    internal static void Add<TEvent>(IServiceCollection services, string name)
        where TEvent : class, IIncomingEvent<TEvent>
    {
        if (!ValidName.IsMatch(name))
        {
            throw new ArgumentException(
                $"'{name}' can't name a queue. Use the name of the service in lowercase, such as 'ranking', or continue it after a dot, "
                    + "such as 'ranking.likes'. The endings '.dead' and '.consumer' are reserved."
            );
        }

        if (Find(services).Find(other => other.Name == name || other.Events == typeof(TEvent)) is { } used)
        {
            throw new ArgumentException(
                $"The queue '{used.Name}' already has a consumer of {used.Events.Name}. Give each event type one queue of its own."
            );
        }

        services.AddSingleton(new Subscription(name, typeof(TEvent), BrokerLayout.ForConsumer(name, TEvent.Exchange)));
    }
}
