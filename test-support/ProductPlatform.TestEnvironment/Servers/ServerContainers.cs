using System.Security.Cryptography;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using CliWrap;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.Hosting;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>MySQL and RabbitMQ in temporary containers, with the images of the AppHost and the limits of the native servers.</summary>
internal sealed class ServerContainers : IBrokerTool
{
    /// <summary>The first start downloads the images.</summary>
    internal static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(15);

    private readonly string _engine;
    private readonly string _brokerContainer = $"productplatform-tests-{RandomNumberGenerator.GetHexString(12, lowercase: true)}";

    /// <param name="engine">The program of the container engine.</param>
    internal ServerContainers(IDistributedApplicationBuilder builder, string engine)
    {
        _engine = engine;
        var user = builder.AddParameter("user", NativeRabbitMqResource.UserName);
        var password = builder.AddParameter("password", RandomNumberGenerator.GetHexString(20), secret: true);
        MySql = builder
            .AddMySql(ServerPair.MySqlName, password)
            .WithImageTag(PlatformServers.MySqlImageTag)
            .WithArgs("--max-connections=500", "--skip-log-bin", "--skip-name-resolve", "--innodb-flush-method=nosync")
            .Resource;
        Broker = builder
            .AddRabbitMQ(ServerPair.BrokerName, user, password)
            .WithImageTag(PlatformServers.RabbitMqImageTag)
            .WithContainerName(_brokerContainer)
            .WithEnvironment("RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS", "-rabbit max_message_size 1048576")
            .Resource;
    }

    /// <summary>Whether the variable <c>TEST_SERVERS</c> asks for containers, as <c>./test containers</c> does.</summary>
    internal static bool AreRequested => Environment.GetEnvironmentVariable("TEST_SERVERS") == "containers";

    /// <summary>Whether the servers of the tests run in containers, because they are requested or the native servers are missing.</summary>
    internal static bool AreUsed => AreRequested || !OperatingSystem.IsLinux() || !ServerPrograms.AreAvailable();

    internal IResource MySql { get; }

    internal IResource Broker { get; }

    public Command Control(params string[] arguments) =>
        Cli.Wrap(_engine).WithArguments(["exec", _brokerContainer, "rabbitmqctl", .. arguments]);
}
