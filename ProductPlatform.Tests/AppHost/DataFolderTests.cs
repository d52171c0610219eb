using System.Diagnostics;
using Aspire.Hosting;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.AppHost;

public sealed class DataFolderTests : IDisposable
{
    private readonly string _path = Directory.CreateTempSubdirectory("productplatform-").FullName;

    public void Dispose() => Directory.Delete(_path, recursive: true);

    [Fact]
    public void A_second_run_with_the_same_data_fails_with_instructions()
    {
        using var first = DataFolder.Acquire(_path);

        var error = Assert.Throws<DistributedApplicationException>(() => DataFolder.Acquire(_path));

        Assert.Contains("set DataDirectory", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public void The_next_run_can_use_the_same_data()
    {
        DataFolder.Acquire(_path).Dispose();

        using var next = DataFolder.Acquire(_path);

        Assert.Equal(_path, next.Path);
    }

    [Fact]
    public void Other_users_cannot_read_the_data()
    {
        Requires.Linux("file modes");
        using var folder = DataFolder.Acquire(Path.Combine(_path, "data"));

        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            new DirectoryInfo(folder.Path).UnixFileMode
        );
    }

    [Fact]
    public async Task A_server_of_an_earlier_run_is_stopped_before_the_next_start()
    {
        var pidFile = Path.Combine(_path, "server.pid");
        using var leftover = Start($"sleep 600 # on {_path}");
        await File.WriteAllTextAsync(pidFile, $"{leftover.Id}\n");

        await OrphanedServer.StopAsync(pidFile, CancellationToken.None);

        Assert.True(leftover.HasExited);
    }

    [Fact]
    public async Task Another_process_with_the_same_id_is_not_stopped()
    {
        var pidFile = Path.Combine(_path, "server.pid");
        using var otherProcess = Start("sleep 600");
        await File.WriteAllTextAsync(pidFile, $"{otherProcess.Id}\n");

        await OrphanedServer.StopAsync(pidFile, CancellationToken.None);

        var left = !otherProcess.HasExited;
        otherProcess.Kill(entireProcessTree: true);
        Assert.True(left);
    }

    private static Process Start(string command)
    {
        Requires.Linux("/proc");
        var process = Process.Start(new ProcessStartInfo("/bin/sh", ["-c", $"{command}\nexit 0"]))!;
        // The kernel sets the command line shortly after Start has returned.
        Assert.True(SpinWait.SpinUntil(() => File.ReadAllText($"/proc/{process.Id}/cmdline").Length > 0, TimeSpan.FromMinutes(1)));
        return process;
    }
}
