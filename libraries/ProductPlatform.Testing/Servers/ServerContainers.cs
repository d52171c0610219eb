using System.Security.Cryptography;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using CliWrap;
using ProductPlatform.AppHost.Servers;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.Testing.Servers;

/// <summary>MySQL and RabbitMQ in temporary containers, with the images of the AppHost and the limits of the native servers.</summary>
internal sealed class ServerContainers : IBrokerTool
{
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

    internal IResource MySql { get; }

    internal IResource Broker { get; }

    public Command Control(params string[] arguments) =>
        Cli.Wrap(_engine).WithArguments(["exec", _brokerContainer, "rabbitmqctl", .. arguments]);
}
