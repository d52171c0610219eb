using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>
/// A pair of servers for tests that stop them. These tests run one after another, and both servers are running when a test starts.
/// </summary>
public sealed class BreakableServers : IAsyncLifetime
{
    private ServerPair _pair = null!;

    public async Task InitializeAsync() => _pair = await ServerPair.StartAsync();

    public async Task DisposeAsync()
    {
        if (_pair is not null)
            await _pair.DisposeAsync();
    }

    internal async Task<ServerPair> TakeAsync()
    {
        await _pair.MySql.RestoreAsync();
        await _pair.RabbitMq.RestoreAsync();
        return _pair;
    }
}

/// <summary>The tests that share these servers.</summary>
[CollectionDefinition(Name)]
public sealed class BreakingTests : ICollectionFixture<BreakableServers>
{
    public const string Name = "Broken servers";
}
