using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Messaging;

/// <summary>
/// Tests declarations that the broker answers with 404. It rarely does so for a queue that another client creates in the same moment, and
/// always for a queue that it has marked as crashed.
/// </summary>
[Trait("Category", "BothServers")]
public sealed class DeclarationTests : IAsyncLifetime
{
    private Scenario _scenario = null!;

    private string VirtualHost => new Uri(_scenario.Broker).AbsolutePath[1..];

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await _scenario.DeclareTopologyAsync();
        await SetStateAsync("crashed");
    }

    public async Task DisposeAsync()
    {
        await SetStateAsync("live");
        await _scenario.DisposeAsync();
    }

    [Fact]
    public async Task A_queue_that_is_reported_as_missing_once_is_declared()
    {
        List<ushort> refusals = [];
        var connection = WatchedConnection.Create(_scenario.Connection, code =>
        {
            refusals.Add(code);
            return SetStateAsync("live");
        });

        var mismatched = await TopologyDeclaration.DeclareAsync(
            connection,
            BrokerLayout.Platform,
            new MessagingOptions(),
            CancellationToken.None
        );

        Assert.Equal([Constants.NotFound], refusals);
        Assert.Empty(mismatched);
    }

    [Fact]
    public async Task A_queue_that_stays_unavailable_is_reported_with_the_reason()
    {
        var failure = await Assert.ThrowsAsync<BrokerUnavailableException>(_scenario.DeclareTopologyAsync);

        Assert.Matches("^The broker refuses to declare the queue 'admin': NOT_FOUND .* has crashed", failure.Message);
    }

    private Task<string> SetStateAsync(string state) =>
        _scenario.Servers.RabbitMqCtlAsync(
            "eval",
            $$"""
            {ok, Q} = rabbit_amqqueue:lookup(rabbit_misc:r(<<"{{VirtualHost}}">>, queue, <<"admin">>)),
            rabbit_amqqueue:ensure_rabbit_queue_record_is_initialized(amqqueue:set_state(Q, {{state}})).
            """
        );
}
