using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests that <c>deploy/backup</c> verifies the server's certificate before it sends a password.</summary>
[Collection(TlsTests.Name)]
public sealed class TlsBackupTests(TlsServers tls) : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-backup-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData("localhost", true, true)]
    [InlineData("127.0.0.1", true, false)]
    [InlineData("localhost", false, false)]
    public async Task The_certificate_must_match_the_CA_and_the_host_name(string host, bool knownCa, bool expected)
    {
        var scenario = await ScenarioAsync(host);

        var result = await BackupScript.RunWithAsync(scenario, [("SQL_SSL_CA", knownCa ? tls.KnownCa : tls.UnknownCa)], "create", _folder);

        Assert.Equal(expected, result.ExitCode == 0);
        if (!expected)
            Assert.Contains("SSL", result.StandardError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_remote_server_requires_a_CA()
    {
        var result = await BackupScript.RunWithAsync(await ScenarioAsync("database.example"), [], "create", _folder);

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains("database.example is outside this machine: set SQL_SSL_CA", result.StandardError, StringComparison.Ordinal);
    }

    private async Task<Scenario> ScenarioAsync(string host)
    {
        var empty = await BackupScript.CreateEmptyScenarioAsync(tls.Servers);
        return new Scenario
        {
            Servers = tls.Servers,
            MainDatabase = At(host, empty.MainDatabase),
            AdminDatabase = At(host, empty.AdminDatabase),
            Broker = empty.Broker,
        };
    }

    private static string At(string host, string database) => new MySqlConnectionStringBuilder(database) { Server = host }.ConnectionString;
}
