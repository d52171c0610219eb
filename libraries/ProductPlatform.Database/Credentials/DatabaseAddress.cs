namespace ProductPlatform.Database.Credentials;

/// <summary>
/// The address, the credentials and the TLS settings of the database. This is a class and not a record, because a record's ToString would
/// include the password.
/// </summary>
internal sealed class DatabaseAddress
{
    /// <summary>In seconds. After a DNS failover, pooled connections would otherwise stay connected to the old server.</summary>
    private const uint DnsCheckInterval = 5;

    /// <summary>In seconds, for a list of hosts. A longer wait for a silent host would delay the change to the next primary.</summary>
    private const uint ClusterConnectionTimeout = 5;

    /// <param name="source">A description of the configuration source, for log messages.</param>
    internal DatabaseAddress(MySqlConnectionStringBuilder connection, string source, IConfiguration configuration)
    {
        var hosts = connection.Server.Split(',', StringSplitOptions.TrimEntries).Select(host => ParseHost(host, connection.Port)).ToList();
        var trust = DatabaseTls.Apply(connection, hosts.Select(host => host.Name), configuration);

        // Pomelo requires the first two settings. The third removes the password from the connection string of an open connection.
        connection.AllowUserVariables = true;
        connection.UseAffectedRows = false;
        connection.PersistSecurityInfo = false;

        // No session keeps the SQL mode NO_BACKSLASH_ESCAPES, so the driver must escape backslashes.
        if (connection.NoBackslashEscapes)
            connection.NoBackslashEscapes = false;
        if (connection.DnsCheckInterval == 0)
            connection.DnsCheckInterval = DnsCheckInterval;
        if (hosts.Count > 1 && !connection.ContainsKey(nameof(connection.ConnectionTimeout)))
            connection.ConnectionTimeout = ClusterConnectionTimeout;
        ConnectionString = connection.ConnectionString;
        Source = source;
        Hosts = [.. hosts.Distinct().Select(host => new DatabaseHost(ConnectionString, host.Name, host.Port, trust))];
    }

    /// <summary>The complete connection string, including the password.</summary>
    internal string ConnectionString { get; }

    internal string Source { get; }

    /// <summary>One host, or the members of a cluster.</summary>
    internal IReadOnlyList<DatabaseHost> Hosts { get; }

    /// <exception cref="ConfigurationException">The value is not a valid connection string.</exception>
    internal static DatabaseAddress Parse(string connectionString, string setting, IConfiguration configuration)
    {
        try
        {
            return new DatabaseAddress(new MySqlConnectionStringBuilder(connectionString), setting, configuration);
        }
        catch (Exception exception) when (exception is ArgumentException or FormatException)
        {
            // The parser's message can contain a part of the password, so it is not included.
            throw new ConfigurationException(
                $"{setting} is not a valid MySQL connection string. Use the format "
                    + "Server=…;Port=3306;Database=…;User ID=…;Password=…, with double quotes around values that contain ; or =."
            );
        }
    }

    /// <summary>Reads <c>host</c>, <c>host:port</c> or <c>[IPv6]:port</c>. The driver knows only one port for all hosts.</summary>
    private static (string Name, uint Port) ParseHost(string text, uint defaultPort)
    {
        var parts = text.StartsWith('[') ? text[1..].Split("]:") : text.Split(':');
        return parts is [var name, var number] && ushort.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var port)
            ? (name, port)
            : (text, defaultPort);
    }
}
