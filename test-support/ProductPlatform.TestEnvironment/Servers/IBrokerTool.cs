using CliWrap;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>The <c>rabbitmqctl</c> of a broker, which is on this machine or in a container.</summary>
internal interface IBrokerTool
{
    Command Control(params string[] arguments);
}

internal sealed class NativeBrokerTool(RabbitMqFiles files) : IBrokerTool
{
    public Command Control(params string[] arguments) =>
        Cli.Wrap(files.Control)
            .WithArguments(arguments)
            .WithEnvironmentVariables(files.Environment.ToDictionary(pair => pair.Key, pair => (string?)pair.Value));
}
