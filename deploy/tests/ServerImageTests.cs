using System.Globalization;

namespace ProductPlatform.ContainerTests;

/// <summary>Tests the substitutes for the official server images, and settings that need the shipped server versions.</summary>
public sealed class ServerImageTests
{
    private const string MySql = "docker.io/library/mysql:9.7";
    private const string RabbitMq = "docker.io/library/rabbitmq:4.3-management";

    [Theory]
    [InlineData(MySql, "mysqldump", "cmp diff hostname ps perl mariadb")]
    [InlineData(RabbitMq, "rabbitmq-diagnostics", "curl wget nc python3")]
    public async Task A_substitute_lacks_the_programs_that_the_official_image_lacks(string image, string present, string missing)
    {
        var script = $"for name in {present} {missing}; do if command -v $name >/dev/null; then echo $name; fi; done";

        Assert.Equal(present, await Docker.RunAsync("run", "--rm", "--network=none", image, "sh", "-c", script));
    }

    [Fact]
    public async Task The_broker_of_Kubernetes_starts_and_returns_messages_of_a_lost_node_when_the_workers_expect_them()
    {
        var folder = Path.Combine(Docker.Setting("DEPLOY"), "kubernetes", "base");
        var expected = File.ReadLines(Path.Combine(folder, "settings.env"))
            .Select(line => line.Split('='))
            .Single(setting => setting[0] == "Messaging__ConsumerDisconnectedTimeout")[1];
        const string Start = """
            mkdir /run/platform && echo '{}' >/run/platform/definitions.json
            echo "$1" >/etc/rabbitmq/conf.d/90-platform.conf
            echo "$2" >/etc/rabbitmq/advanced.config
            exec docker-entrypoint.sh rabbitmq-server
            """;

        string[] files = [ReadBlock("additionalConfig"), ReadBlock("advancedConfig")];
        var container = await Docker.RunAsync(["run", "--detach", RabbitMq, "sh", "-c", Start, "sh", .. files]);
        try
        {
            string[] control = ["exec", "--user=rabbitmq", container, "rabbitmqctl"];
            await Eventually.IsTrueAsync(
                async () => (await Docker.RunAsync("logs", container)).Contains("Server startup complete", StringComparison.Ordinal),
                "the broker has started",
                TimeSpan.FromMinutes(3),
                TimeSpan.FromSeconds(1)
            );

            Assert.Equal(
                $"{{ok,{TimeSpan.Parse(expected, CultureInfo.InvariantCulture).TotalMilliseconds}}}",
                await Docker.RunAsync([.. control, "eval", "application:get_env(rabbit, consumer_disconnected_timeout)."])
            );
        }
        finally
        {
            await Docker.RunAsync("rm", "--force", "--volumes", container);
        }

        string ReadBlock(string key) =>
            string.Join(
                '\n',
                File.ReadLines(Path.Combine(folder, "messaging.yaml"))
                    .SkipWhile(line => line.Trim() != $"{key}: |")
                    .Skip(1)
                    .TakeWhile(line => line.StartsWith("      ", StringComparison.Ordinal))
                    .Select(line => line.Trim())
            );
    }
}
