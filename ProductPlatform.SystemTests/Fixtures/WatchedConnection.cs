using System.Diagnostics.CodeAnalysis;
using System.Reflection;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Passes all calls to a real connection, and lets a test act between a refusal of the broker and the client's next channel.</summary>
[SuppressMessage("Performance", "CA1852", Justification = "DispatchProxy derives from this class.")]
internal class WatchedConnection : DispatchProxy
{
    private IConnection _connection = null!;
    private Func<ushort, Task> _afterRefusal = null!;
    private IChannel? _last;

    /// <param name="afterRefusal">Receives the reply code with which the broker closed the previous channel.</param>
    internal static IConnection Create(IConnection connection, Func<ushort, Task> afterRefusal)
    {
        var proxy = Create<IConnection, WatchedConnection>();
        var watched = (WatchedConnection)proxy;
        (watched._connection, watched._afterRefusal) = (connection, afterRefusal);
        return proxy;
    }

    protected override object? Invoke(MethodInfo? targetMethod, object?[]? args)
    {
        object? Call() => targetMethod!.Invoke(_connection, BindingFlags.DoNotWrapExceptions, binder: null, args, culture: null);
        return targetMethod!.Name == nameof(IConnection.CreateChannelAsync) ? CreateChannelAsync(() => (Task<IChannel>)Call()!) : Call();
    }

    private async Task<IChannel> CreateChannelAsync(Func<Task<IChannel>> create)
    {
        if (_last?.CloseReason is { Initiator: ShutdownInitiator.Peer } refusal)
            await _afterRefusal(refusal.ReplyCode);
        return _last = await create();
    }
}
