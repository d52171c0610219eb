using Dapper;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using MySqlConnector;

namespace ProductPlatform.SystemTests.Tls;

[Collection(TlsTests.Name)]
public sealed class MySqlTlsTests(TlsServers tls)
{
    [Fact]
    public async Task A_certificate_with_the_given_CA_and_the_right_name_is_trusted()
    {
        await using var host = await ShopHost.StartAsync(await DatabaseAsync("localhost"), ("SQL_SSL_CA", tls.KnownCa));

        Assert.True(await IsEncryptedAsync(host));
    }

    [Theory]
    [InlineData("SQL_SSL_CA", "")]
    [InlineData("SQL_SSL_MODE", "VerifyFull")]
    [InlineData("", "SslCa={0}")]
    [InlineData("", "SslMode=VerifyFull;SslCa={0}")]
    public async Task A_wrong_name_is_rejected_with_every_setting_that_requires_verification(string setting, string value)
    {
        var inString = setting == "" ? string.Format(System.Globalization.CultureInfo.InvariantCulture, value, tls.KnownCa) : "";
        (string, string)[] settings =
            setting == "SQL_SSL_MODE" ? [(setting, value), ("SQL_SSL_CA", tls.KnownCa)]
            : setting == "" ? []
            : [(setting, tls.KnownCa)];
        await using var host = await ShopHost.StartAsync([await DatabaseAsync("127.0.0.1", inString), .. settings]);

        var error = await Assert.ThrowsAnyAsync<Exception>(() => host.QueryAsync());

        Assert.Contains("it is issued for localhost", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unknown_CA_is_rejected()
    {
        await using var host = await ShopHost.StartAsync(await DatabaseAsync("localhost"), ("SQL_SSL_CA", tls.UnknownCa));

        var error = await Assert.ThrowsAnyAsync<Exception>(() => host.QueryAsync());

        Assert.Contains("its CA is unknown", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Without_a_CA_file_an_untrusted_CA_is_rejected()
    {
        await using var host = await ShopHost.StartAsync(await DatabaseAsync("localhost"), ("SQL_SSL_MODE", "VerifyFull"));

        var error = await Assert.ThrowsAnyAsync<Exception>(() => host.QueryAsync());

        Assert.Contains("set SQL_SSL_CA to its file", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_rejected_certificate_is_logged_once_for_many_connections()
    {
        await using var host = await ShopHost.StartAsync(await DatabaseAsync("127.0.0.1"), ("SQL_SSL_CA", tls.KnownCa));

        for (var i = 0; i < 2; i++)
            await Assert.ThrowsAnyAsync<Exception>(() => host.QueryAsync());

        Assert.Contains("it is issued for localhost", Assert.Single(host.Log.PlatformMessages(LogLevel.Error)), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_missing_CA_file_is_reported()
    {
        await using var host = await ShopHost.StartAsync(await DatabaseAsync("localhost"), ("SQL_SSL_CA", "/nowhere/ca.pem"));

        var error = await Assert.ThrowsAnyAsync<Exception>(() => host.QueryAsync());

        Assert.Contains("'/nowhere/ca.pem' cannot be read", error.ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task With_VerifyCA_the_name_is_ignored()
    {
        await using var host = await ShopHost.StartAsync(await DatabaseAsync("127.0.0.1", "SslMode=VerifyCA"), ("SQL_SSL_CA", tls.KnownCa));

        Assert.True(await IsEncryptedAsync(host));
    }

    /// <summary>
    /// Checks the configuration of the context. "Required" means that the driver leaves the verification to the platform.
    /// </summary>
    [Theory]
    [InlineData("localhost", MySqlSslMode.Preferred)]
    [InlineData("127.0.0.1", MySqlSslMode.Preferred)]
    [InlineData("::1", MySqlSslMode.Preferred)]
    [InlineData("mysql", MySqlSslMode.Preferred)]
    [InlineData("db.example.com", MySqlSslMode.Required)]
    [InlineData("10.0.0.7", MySqlSslMode.Required)]
    [InlineData("mysql,db.example.com", MySqlSslMode.Required)]
    public async Task Remote_servers_are_verified_by_default(string server, MySqlSslMode expected)
    {
        await using var host = await ShopHost.StartAsync(("ConnectionStrings:shopdb", $"Server={server};Database=d;User ID=u;Password=p"));

        Assert.Equal(expected, host.Address.SslMode);
    }

    [Fact]
    public async Task The_setting_in_the_connection_string_has_priority()
    {
        await using var host = await ShopHost.StartAsync(
            ("ConnectionStrings:shopdb", "Server=db.example.com;Database=d;User ID=u;Password=p;SslMode=None")
        );

        Assert.Equal(MySqlSslMode.None, host.Address.SslMode);
    }

    private async Task<(string, string)> DatabaseAsync(string server, string more = "") =>
        (
            "ConnectionStrings:shopdb",
            $"{new MySqlConnectionStringBuilder(await tls.Servers.CreateDatabaseAsync()) { Server = server }.ConnectionString};{more}"
        );

    private static async Task<bool> IsEncryptedAsync(ShopHost host)
    {
        await using var scope = host.CreateScope();
        var database = scope.ServiceProvider.GetRequiredService<ShopContext>().Database;
        await database.OpenConnectionAsync();
        var (_, cipher) = await database.GetDbConnection().QuerySingleAsync<(string, string)>("SHOW SESSION STATUS LIKE 'Ssl_cipher'");
        return cipher.Length > 0;
    }
}
