using MySqlConnector;
using ProductPlatform.Hosting;
using ProductPlatform.Testing;

namespace ProductPlatform.Tests.Backup;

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
        var down = $"127.0.0.1:{LoopbackPort.Find()}";
        var address = new MySqlConnectionStringBuilder(scenario.MainDatabase) { Server = $"{down}, {(hasPrimary ? "127.0.0.1" : down)}" };

        var result = await BackupScript.RunWithAsync(scenario, [("ConnectionStrings__maindb", $"{address}")], "create", _folder);

        Assert.Equal(hasPrimary, result.ExitCode == 0);
        Assert.Equal(!hasPrimary, result.StandardError.Contains($"{down}: ERROR", StringComparison.Ordinal));
    }
}
