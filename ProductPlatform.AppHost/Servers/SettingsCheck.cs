using MySqlConnector;
using ProductPlatform.AppHost.Storage;

namespace ProductPlatform.AppHost.Servers;

/// <summary>Checks the server settings for invalid passwords and for settings that the selected type of server doesn't use.</summary>
internal static class SettingsCheck
{
    private const string MySqlPassword = "Parameters:mysql-password";
    private const string MessagingPassword = "Parameters:messaging-password";

    /// <summary>The settings that a service prefers to its connection string.</summary>
    internal static readonly string[] DatabaseValues = ["SQL_USER", "SQL_PASSWORD", "SQL_HOST", "SQL_PORT", "SQL_DATABASE"];

    private static readonly string[] Passwords = [MySqlPassword, MessagingPassword, "Parameters:admin-password"];

    /// <exception cref="DistributedApplicationException">A configured password is invalid. The message names the setting.</exception>
    public static void CheckPasswords(IConfiguration configuration)
    {
        var invalid = Passwords.FirstOrDefault(key =>
            configuration[key] is { } password && (string.IsNullOrWhiteSpace(password) || password.Any(char.IsControl))
        );
        if (invalid is not null)
        {
            throw new DistributedApplicationException(
                $"{invalid} is empty or contains a control character. Set another password, or remove the setting to generate one."
            );
        }

        if (configuration[MySqlPassword] is { } mySql && !IsValidInConnectionString(mySql))
        {
            throw new DistributedApplicationException(
                $"{MySqlPassword} is not valid in a connection string. Set a password that does not contain ;, "
                    + "does not start with = or a quotation mark, and does not start or end with a space."
            );
        }
    }

    /// <summary>Returns a message for each setting that has no effect.</summary>
    public static IEnumerable<string> FindIgnored(IConfiguration configuration, ServerKind kind, IEnumerable<string> connections)
    {
        string[] containerSettings = [VolumeChoice.SettingName, PasswordReset.SettingName];
        var connectionStrings = connections.Select(name => $"ConnectionStrings:{name}");
        var ignored = kind switch
        {
            ServerKind.External => ["Ports:MySql", "Ports:RabbitMQ", MySqlPassword, MessagingPassword, .. containerSettings],
            ServerKind.Containers => connectionStrings,
            _ => [.. connectionStrings, .. containerSettings],
        };
        return
        [
            .. ignored.Where(IsSet).Select(key => $"{key} is ignored, because Servers is '{kind.ToSetting()}'."),
            .. FindUnusableDatabaseValues(configuration)
                .Where(IsSet)
                .Select(key => $"{key} is ignored, because each service needs its own database."),
        ];

        bool IsSet(string key) => !string.IsNullOrEmpty(configuration[key]);
    }

    /// <summary>
    /// Returns the settings that the services must not inherit. They outrank the connection strings, and would send both services to one
    /// foreign database. With an AWS secret, they only complete its values.
    /// </summary>
    public static string[] FindUnusableDatabaseValues(IConfiguration configuration) =>
        string.IsNullOrEmpty(configuration["SECRET_NAME"]) ? DatabaseValues : [];

    // Aspire doesn't quote passwords in connection strings.
    private static bool IsValidInConnectionString(string password)
    {
        try
        {
            return new MySqlConnectionStringBuilder($"Password={password};Database=d") is { Database: "d" } parsed
                && parsed.Password == password;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }
}
