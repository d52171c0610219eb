using System.Net;
using System.Net.Sockets;
using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

public sealed class HostListBackupTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-backup-").FullName;

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_backup_needs_one_writable_host_in_the_list(bool hasPrimary)
    {
        await using var scenario = await Scenario.CreateAsync();
        // A port that is bound without listening refuses connections, and no server of another test can take it.
        using var closed = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        closed.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        var down = $"{closed.LocalEndPoint}";
        var address = new MySqlConnectionStringBuilder(scenario.MainDatabase) { Server = $"{down}, {(hasPrimary ? "127.0.0.1" : down)}" };

        var result = await BackupScript.RunWithAsync(scenario, [("ConnectionStrings__maindb", $"{address}")], "create", _folder);

        Assert.True(hasPrimary == (result.ExitCode == 0), $"Exit code {result.ExitCode}: {result.StandardError}");
        Assert.Equal(!hasPrimary, result.StandardError.Contains($"{down}: ERROR", StringComparison.Ordinal));
        var check = await BackupScript.RunAsync(scenario, null, "check", result.StandardOutput.Trim());
        Assert.Equal(hasPrimary, check.StandardOutput.Contains("is complete.", StringComparison.Ordinal));
    }
}
