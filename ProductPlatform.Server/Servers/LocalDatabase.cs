using System.Data.Common;

namespace ProductPlatform.Server.Servers;

/// <summary>The database server of this machine. The platform adds two databases with an account each, and configures only a server that it installs.</summary>
internal static class LocalDatabase
{
    public const string Package = "mariadb-server";
    public const int Port = 3306;

    /// <summary>Every release writes this file only for a server that it installs.</summary>
    private const string OwnConfiguration = $"{Paths.Units}/mariadb.socket.d/loopback.conf";

    /// <summary>With four processes, this stays below the server's default of 151 connections.</summary>
    private const int PoolSize = 30;

    /// <summary>A password doesn't meet the server's policy. In <c>ALTER USER</c>, MariaDB reports that with the second number.</summary>
    private static readonly string[] PolicyErrors = ["ERROR 1819 ", "ERROR 1396 "];

    /// <summary>The privileges, the password, the host or the kind of an account are wrong, or it is missing.</summary>
    private static readonly string[] AccessErrors = ["1044", "1045", "1130", "1698"];

    /// <summary>Each setting, and the name of its database and account.</summary>
    private static readonly (string Setting, string Name)[] Databases =
    [
        ("ConnectionStrings__maindb", "productplatform_main"),
        ("ConnectionStrings__admindb", "productplatform_admin"),
    ];

    public static IEnumerable<string> Names => Databases.Select(database => database.Name);

    private static string Client => File.Exists("/usr/bin/mariadb") ? "mariadb" : "mysql";

    /// <summary>Whether <c>install</c> has installed the server.</summary>
    public static bool IsOwn(SettingsFile settings) => IsManaged(settings) && File.Exists(OwnConfiguration);

    /// <summary>Whether <c>install</c> provides the databases, because the settings name no others.</summary>
    public static bool IsManaged(SettingsFile settings) =>
        settings["SQL_HOST"] is null
        && settings["SECRET_NAME"] is null
        && Databases.All(database =>
            settings[database.Setting] is not { } text || text.StartsWith(GetStart(database.Name), StringComparison.Ordinal)
        );

    /// <summary>Whether the services use a server on this machine.</summary>
    public static bool IsUsed(SettingsFile settings) =>
        IsManaged(settings) || Databases.Any(database => Read(settings[database.Setting], "Server") is "127.0.0.1" or "localhost");

    /// <summary>Returns the unit of an installed MariaDB or MySQL; null if there is none.</summary>
    public static async Task<string?> FindUnitAsync(CancellationToken cancellationToken) =>
        await Systemd.ExistsAsync("mariadb.service", cancellationToken) ? "mariadb.service"
        : await Systemd.ExistsAsync("mysql.service", cancellationToken) ? "mysql.service"
        : null;

    /// <summary>Returns the names of the databases, for the owner.</summary>
    public static string Describe(SettingsFile settings) =>
        IsManaged(settings) ? string.Join(" and ", Names) : $"those that {Paths.Settings} names";

    /// <summary>Returns why a server that already runs can't be used, and what to do.</summary>
    public static async Task<string?> FindProblemAsync(CancellationToken cancellationToken)
    {
        if (await FindUnitAsync(cancellationToken) is not { } unit)
        {
            return await Listeners.FindProgramAsync(Port, cancellationToken) is { } program
                ? $"MariaDB needs port {Port}, which {program} uses. Stop it, or set both ConnectionStrings__ in {Paths.Settings}."
                : null;
        }

        if (!await Systemd.IsActiveAsync(unit, cancellationToken))
            return null;

        try
        {
            var version = await QueryAsync("SELECT VERSION()", cancellationToken);
            var oldest = version.Contains("MariaDB", StringComparison.Ordinal) ? new Version(10, 11) : new Version(8, 0);
            return Version.TryParse(version.Split('-')[0], out var number) && number < oldest
                ? $"The database server has version {version}. Upgrade it to {oldest} or later."
                : null;
        }
        catch (OperationException)
        {
            return $"root cannot sign in to {unit}. Put its password into /root/.my.cnf, or set both ConnectionStrings__ in {Paths.Settings}.";
        }
    }

    /// <summary>
    /// Restricts a new server to this machine, before its package is installed. Debian 12 enables a socket unit, which ignores
    /// <c>bind-address</c> and listens on all addresses after the next boot.
    /// </summary>
    public static void Restrict() =>
        AtomicFile.Write(
            OwnConfiguration,
            $"[Socket]\nListenStream=\nListenStream=@mariadb\nListenStream=/run/mysqld/mysqld.sock\nListenStream=127.0.0.1:{Port}\n"
        );

    /// <summary>Shrinks the buffers of a new server that the platform hardly uses. Call it before its package is installed.</summary>
    public static void SaveMemory() =>
        AtomicFile.Write(
            "/etc/mysql/mariadb.conf.d/60-small-server.cnf",
            """
            # ProductPlatform stores its data with InnoDB, in small transactions. These buffers use memory even while they are empty.
            [mariadbd]
            innodb_log_buffer_size = 2M
            key_buffer_size = 1M
            aria_pagecache_buffer_size = 16M

            """
        );

    /// <summary>Creates the databases and accounts that are missing, with the passwords of the settings.</summary>
    public static async Task PrepareAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        await Systemd.RunAsync(["enable", "--now", (await FindUnitAsync(cancellationToken))!], cancellationToken);
        var port = await QueryAsync("SELECT @@port", cancellationToken);
        foreach (var (setting, name) in Databases)
        {
            // TLS would only cost time on the loopback interface. Without it, MySQL needs its public key for the password.
            settings.SetDefault(
                setting,
                $"{GetStart(name)}Port={port};User ID={name};Password={InitialSettings.CreateSecret()};"
                    + $"MaximumPoolSize={PoolSize};SslMode=None;AllowPublicKeyRetrieval=true"
            );
        }

        settings.Save();
        foreach (var (setting, name) in Databases)
        {
            var password = Read(settings[setting], "Password") ?? "";
            try
            {
                await CreateAsync(name, password, cancellationToken);
            }
            catch (OperationException exception)
                when (PolicyErrors.Any(error => exception.Message.Contains(error, StringComparison.Ordinal))
                    && password.Length == 48
                    && password.All(char.IsAsciiHexDigitLower)
                )
            {
                // The saved password is a generated one with only two kinds of characters.
                var secret = InitialSettings.CreateSecret();
                await CreateAsync(name, secret, cancellationToken);
                settings.Set(setting, settings[setting]!.Replace(password, secret, StringComparison.Ordinal));
                settings.Save();
            }
        }
    }

    /// <summary>Signs in as the services do. Returns an account of <see cref="PrepareAsync"/> that the server refuses.</summary>
    public static async Task<string?> FindRefusedAccountAsync(SettingsFile settings, CancellationToken cancellationToken)
    {
        foreach (var (setting, name) in Databases.Where(database => Read(settings[database.Setting], "User ID") == database.Name))
        {
            var port = Read(settings[setting], "Port") ?? $"{Port}";
            try
            {
                await Tool.Create(
                        Client,
                        "--no-defaults",
                        "--connect-timeout=10",
                        "--host=127.0.0.1",
                        $"--port={port}",
                        $"--user={name}",
                        name
                    )
                    .WithEnvironmentVariables(variables => variables.Set("MYSQL_PWD", Read(settings[setting], "Password")))
                    .RunAsync(cancellationToken);
            }
            catch (OperationException exception)
                when (AccessErrors.Any(error => exception.Message.Contains($" {error} ", StringComparison.Ordinal)))
            {
                return name;
            }
        }

        return null;
    }

    private static async Task CreateAsync(string name, string password, CancellationToken cancellationToken)
    {
        var literal = password.Replace("\\", "\\\\", StringComparison.Ordinal).Replace("'", "''", StringComparison.Ordinal);
        var account = $"'{name}'@'127.0.0.1'";
        // In GRANT, an underscore would match any character.
        var sql = $"""
            CREATE DATABASE IF NOT EXISTS {name} CHARACTER SET utf8mb4;
            CREATE USER IF NOT EXISTS {account} IDENTIFIED BY '{literal}';
            ALTER USER {account} IDENTIFIED BY '{literal}';
            GRANT ALL PRIVILEGES ON `{name.Replace("_", "\\_", StringComparison.Ordinal)}`.* TO {account};
            """;
        try
        {
            await QueryAsync(sql, cancellationToken);
        }
        catch (OperationException exception)
        {
            // The client also prints the statement, which has the password.
            var error = exception.Message.Split('\n')[^1].Trim();
            throw new OperationException($"The database server refuses the database or the account {name}: {error}", exception);
        }
    }

    private static string GetStart(string name) => $"Server=127.0.0.1;Database={name};";

    private static string? Read(string? connectionString, string key)
    {
        try
        {
            return new DbConnectionStringBuilder { ConnectionString = connectionString }.TryGetValue(key, out var value)
                ? (string)value
                : null;
        }
        catch (ArgumentException exception)
        {
            throw new OperationException($"Correct the connection strings in {Paths.Settings}: {exception.Message}", exception);
        }
    }

    /// <summary>Runs SQL as root. It is passed as input, because other users can see arguments.</summary>
    public static Task<string> QueryAsync(string sql, CancellationToken cancellationToken) =>
        Tool.Create(Client, "--connect-timeout=30", "--batch", "--skip-column-names")
            .WithStandardInputPipe(PipeSource.FromString(sql))
            .RunAsync(cancellationToken);
}
