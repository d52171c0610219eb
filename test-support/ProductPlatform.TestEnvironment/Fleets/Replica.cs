using System.Diagnostics;
using System.Net.Sockets;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.TestEnvironment.Fleets;

/// <summary>A process of a service. It restarts on the same port.</summary>
/// <param name="name">The name of the service.</param>
/// <param name="number">The number of the process, starting from 0.</param>
/// <param name="options">The options of the fleet.</param>
/// <param name="environment">Returns the environment variables for a database account.</param>
internal sealed class Replica(string name, int number, FleetOptions options, Func<string, IReadOnlyDictionary<string, string>> environment)
    : IFaultTarget,
        IAsyncDisposable
{
    private static readonly TimeSpan ReadyWithin = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan GracePeriod = TimeSpan.FromSeconds(30);
    private readonly Lock _changing = new();
    private readonly StreamWriter _log = new(
        Path.Combine(Path.GetTempPath(), $"service-{Environment.ProcessId}-{name}-{number}{options.AccountSuffix}.log")
    )
    {
        AutoFlush = true,
    };
    private Process? _process;
    private bool _keepLog;

    internal string Name => name;

    /// <summary>The database account of this process.</summary>
    internal string Account { get; } = $"{name}-{number}{options.AccountSuffix}";

    /// <summary>The path of the log. It is deleted on disposal, unless <see cref="KeepLog"/> was called.</summary>
    internal string LogPath => ((FileStream)_log.BaseStream).Name;

    internal int ProcessId => _process!.Id;

    /// <summary>How often the process was started.</summary>
    internal int Starts { get; private set; }

    internal Uri Address { get; } = new($"http://127.0.0.1:{LoopbackPort.Find()}");

    /// <summary>Starts the process and waits until it responds.</summary>
    public Task StartAsync()
    {
        var program = options.Program(name);
        string[] command = Path.GetExtension(program) == ".dll" ? ["dotnet", program] : [program];
        var start = new ProcessStartInfo(command[0], command[1..])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            WorkingDirectory = Path.GetDirectoryName(program),
        };
        foreach (var (key, value) in environment(Account))
            start.Environment[key] = value;
        start.Environment["ASPNETCORE_URLS"] = Address.ToString();

        Starts++;
        var process = Process.Start(start)!;
        process.OutputDataReceived += (_, line) => Write(line.Data);
        process.ErrorDataReceived += (_, line) => Write(line.Data);
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        _process = process;
        return WaitForResponseAsync("/alive", "", CancellationToken.None);
    }

    /// <summary>Waits until the process is connected to the database and the broker, and a load balancer would use it.</summary>
    internal async Task WaitUntilReadyAsync(CancellationToken cancellationToken)
    {
        await WaitForResponseAsync("/health", """{"status":"healthy",""", cancellationToken);
        if (name.EndsWith(".Api", StringComparison.Ordinal))
            await WaitForResponseAsync("/ready", "", cancellationToken);
    }

    internal async Task RestartAsync()
    {
        await StopAsync();
        await StartAsync();
        await WaitUntilReadyAsync(CancellationToken.None);
    }

    /// <summary>Keeps the log after the process is disposed.</summary>
    internal void KeepLog() => _keepLog = true;

    /// <summary>Sends SIGKILL.</summary>
    public async Task KillAsync()
    {
        _process!.Kill();
        await _process.WaitForExitAsync();
    }

    /// <summary>Sends SIGTERM, as an orchestrator does.</summary>
    /// <returns>The exit code.</returns>
    /// <exception cref="TimeoutException">The process took longer than orchestrators wait.</exception>
    internal async Task<int> StopAsync()
    {
        ProcessSignals.Send(_process!.Id, ProcessSignal.Terminate);
        await _process.WaitForExitAsync().WaitAsync(GracePeriod);
        return _process.ExitCode;
    }

    /// <summary>Sends SIGSTOP. Connections stay open, but nothing responds.</summary>
    public Task FreezeAsync() => ProcessSignals.FreezeAsync(_process!.Id);

    /// <summary>Sends SIGCONT.</summary>
    public Task ResumeAsync()
    {
        ProcessSignals.Send(_process!.Id, ProcessSignal.Continue);
        return Task.CompletedTask;
    }

    public async ValueTask DisposeAsync()
    {
        if (_process is { HasExited: false })
        {
            await ResumeAsync();
            await KillAsync();
        }

        _process?.Dispose();
        lock (_changing)
        {
            var path = LogPath;
            _log.Dispose();
            if (!_keepLog)
                File.Delete(path);
        }
    }

    private async Task WaitForResponseAsync(string path, string beginning, CancellationToken cancellationToken)
    {
        using var client = new HttpClient { BaseAddress = Address, Timeout = TimeSpan.FromSeconds(5) };
        var started = Stopwatch.GetTimestamp();
        while (true)
        {
            try
            {
                using var answer = await client.GetAsync(new Uri(path, UriKind.Relative), cancellationToken);
                if (
                    answer.IsSuccessStatusCode
                    && (await answer.Content.ReadAsStringAsync(cancellationToken)).StartsWith(beginning, StringComparison.Ordinal)
                )
                {
                    return;
                }
            }
            catch (Exception failure)
                when (failure is HttpRequestException or SocketException or TaskCanceledException
                    && !cancellationToken.IsCancellationRequested
                )
            {
                // The process is not ready yet.
            }

            if (_process!.HasExited || Stopwatch.GetElapsedTime(started) > ReadyWithin)
            {
                KeepLog();
                throw new InvalidOperationException($"{name} {number} did not respond to {path} as expected. See {LogPath}.");
            }

            await Task.Delay(50, cancellationToken);
        }
    }

    private void Write(string? line)
    {
        lock (_changing)
        {
            if (line is not null && _log.BaseStream.CanWrite)
                _log.WriteLine(line);
        }
    }
}
