using System.Text.Json;
using ProductPlatform.Hosting.MySql;

namespace ProductPlatform.AppHost.Servers;

/// <summary>
/// Gives the servers in containers the current passwords (configuration key <c>ResetPasswords</c>). Their images apply a password only to an
/// empty volume.
/// </summary>
internal static class PasswordReset
{
    public const string SettingName = "ResetPasswords";

    /// <exception cref="DistributedApplicationException">The setting is invalid.</exception>
    public static bool IsRequested(IConfiguration configuration) =>
        configuration["ResetPasswords"] is { Length: > 0 } text
        && (
            bool.TryParse(text, out var value)
                ? value
                : throw new DistributedApplicationException($"{SettingName} = '{text}' is not valid. Use true or false.")
        );

    /// <summary>Also creates the account, which is missing if the first start of the volume was interrupted.</summary>
    public static void WithPasswordReset(this IResourceBuilder<MySqlServerResource> mysql) =>
        mysql
            .WithArgs("--init-file=/etc/mysql-password.sql")
            .WithContainerFiles("/etc", async (_, cancellationToken) =>
            {
                var password = await mysql.Resource.PasswordParameter.GetValueAsync(cancellationToken) ?? "";
                var statements = string.Join('\n', [.. MySqlFiles.CreateRootStatements("%", password), ""]);
                return [new ContainerFile { Name = "mysql-password.sql", Contents = statements }];
            });

    public static void WithPasswordReset(this IResourceBuilder<RabbitMQServerResource> broker) =>
        broker.WithContainerFiles("/etc/rabbitmq/conf.d", async (_, cancellationToken) =>
        {
            var user = await broker.Resource.UserNameReference.GetValueAsync(cancellationToken);
            var password = await broker.Resource.PasswordParameter.GetValueAsync(cancellationToken);
            var definitions = new
            {
                users = new[]
                {
                    new
                    {
                        name = user,
                        password,
                        tags = "administrator",
                    },
                },
                vhosts = new[] { new { name = "/" } },
                permissions = new[]
                {
                    new
                    {
                        user,
                        vhost = "/",
                        configure = ".*",
                        write = ".*",
                        read = ".*",
                    },
                },
            };
            return
            [
                new ContainerFile { Name = "90-password.conf", Contents = "load_definitions = /etc/rabbitmq/conf.d/password.json\n" },
                new ContainerFile { Name = "password.json", Contents = JsonSerializer.Serialize(definitions) },
            ];
        });
}
