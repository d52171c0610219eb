using Aspire.Hosting;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>
/// A MySQL and a RabbitMQ server with TLS. Their certificate is valid only for "localhost", so 127.0.0.1 is a wrong name.
/// </summary>
public sealed class TlsServers : IAsyncLifetime
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-tls-").FullName;

    internal ServerPair Servers { get; private set; } = null!;

    internal int AmqpsPort { get; } = LoopbackPort.Find();

    /// <summary>The path of the CA that issued the servers' certificate.</summary>
    internal string KnownCa { get; private set; } = "";

    /// <summary>The path of another CA.</summary>
    internal string UnknownCa { get; private set; } = "";

    public async Task InitializeAsync()
    {
        using var known = new TestAuthority(_directory, "known-ca");
        using var unknown = new TestAuthority(_directory, "unknown-ca");
        (KnownCa, UnknownCa) = (known.File, unknown.File);
        var (certificate, key) = known.Issue("server", "localhost");
        var advanced = Path.Combine(_directory, "advanced.config");
        await File.WriteAllTextAsync(
            advanced,
            $$"""
            [{rabbit, [{ssl_listeners, [{"127.0.0.1", {{AmqpsPort}}}]},
                       {ssl_options, [{cacertfile, "{{KnownCa}}"}, {certfile, "{{certificate}}"}, {keyfile, "{{key}}"}, {verify, verify_none}]}]}].
            """
        );
        Servers = await ServerPair.StartAsync(
            directory: null,
            mySql => mySql.WithArgs($"--ssl-ca={KnownCa}", $"--ssl-cert={certificate}", $"--ssl-key={key}"),
            broker => broker.WithEnvironment("RABBITMQ_ADVANCED_CONFIG_FILE", advanced)
        );
    }

    public async Task DisposeAsync()
    {
        if (Servers is not null)
            await Servers.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }
}

/// <summary>The tests that share these servers.</summary>
[CollectionDefinition(Name)]
public sealed class TlsTests : ICollectionFixture<TlsServers>
{
    public const string Name = "TLS";
}
