using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Processes;

/// <summary>The broker. It counts the starts and ends of faults that can lose messages or acknowledgements.</summary>
internal sealed class ObservedBroker(ServerPair servers) : IFaultTarget
{
    private int _transitions;

    /// <summary>The number of starts and ends. It is odd during a fault.</summary>
    internal int FaultTransitions => Volatile.Read(ref _transitions);

    public Task StartAsync() => servers.RabbitMq.StartAsync();

    public async Task KillAsync()
    {
        CountTransition();
        await servers.RabbitMq.KillAsync();
        CountTransition();
    }

    public Task FreezeAsync()
    {
        CountTransition();
        return servers.RabbitMq.FreezeAsync();
    }

    public async Task ResumeAsync()
    {
        await servers.RabbitMq.ResumeAsync();
        CountTransition();
    }

    internal async Task CloseConnectionsAsync()
    {
        CountTransition();
        await servers.RabbitMqCtlAsync("close_all_connections", "chaos");
        CountTransition();
    }

    private void CountTransition() => Interlocked.Increment(ref _transitions);
}
