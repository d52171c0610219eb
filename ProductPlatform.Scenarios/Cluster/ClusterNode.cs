using System.Globalization;
using CliWrap;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>A server process of a cluster.</summary>
/// <param name="path">The path of its files without an extension. The server writes its process ID to the file with <c>.pid</c>.</param>
/// <param name="isReady">Whether the server accepts connections.</param>
internal sealed class ClusterNode(string path, int port, Command command, Func<Task<bool>> isReady) : IFaultTarget, IAsyncDisposable
{
    internal static readonly TimeSpan StartTimeout = TimeSpan.FromMinutes(4);
    internal static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    private ChildProcess? _process;

    internal string Name => Path.GetFileName(path);

    internal int Port => port;

    internal string Host => $"127.0.0.1:{port}";

    /// <summary>False while the node is stopped or frozen.</summary>
    internal bool IsRunning { get; private set; }

    /// <summary>RabbitMQ is a child of the script that starts it.</summary>
    private int ProcessId =>
        File.Exists($"{path}.pid") ? int.Parse(File.ReadAllText($"{path}.pid"), CultureInfo.InvariantCulture) : _process!.Id;

    public async Task StartAsync()
    {
        File.Delete($"{path}.pid");
        var process = new ChildProcess(command | (PipeTarget.ToFile($"{path}.out"), PipeTarget.ToFile($"{path}.err")));
        _process = process;
        await Eventually.IsTrueAsync(async () => process.HasExited || await isReady(), $"{Name} is ready", StartTimeout, PollInterval);
        if (process.HasExited)
            throw new InvalidOperationException($"{Name} did not start. See {path}.out and .err.");
        IsRunning = true;
    }

    public Task KillAsync() => EndAsync(ProcessSignal.Kill);

    /// <summary>Stops the server in order, so that it notifies the other nodes.</summary>
    internal Task StopAsync() => EndAsync(ProcessSignal.Terminate);

    public Task FreezeAsync()
    {
        IsRunning = false;
        return ProcessSignals.FreezeAsync(ProcessId);
    }

    public Task ResumeAsync()
    {
        ProcessSignals.Send(ProcessId, ProcessSignal.Continue);
        IsRunning = true;
        return Task.CompletedTask;
    }

    /// <summary>Resumes the node if it is frozen, and starts it if it has ended.</summary>
    internal Task RepairAsync() => _process is { HasExited: false } ? ResumeAsync() : StartAsync();

    public async ValueTask DisposeAsync() => await KillAsync();

    private async Task EndAsync(ProcessSignal signal)
    {
        IsRunning = false;
        if (_process is not { HasExited: false })
            return;

        ProcessSignals.Send(ProcessId, signal);
        await _process.WaitForExitAsync().WaitAsync(StartTimeout);
        await _process.DisposeAsync();
    }
}
