using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using System.Security.Cryptography;
using System.Text.RegularExpressions;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Fixtures;

/// <summary>Runs <c>./run</c> with separate data and ports.</summary>
internal sealed class PlatformProcess : IAsyncDisposable
{
    private const string MarkVariable = "PRODUCTPLATFORM_TEST";
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(4);

    private readonly string _mark = Guid.NewGuid().ToString("n");
    private readonly string _data = Directory.CreateTempSubdirectory("C# 'platform' ").FullName;
    private readonly ConcurrentQueue<string> _lines = new();
    private readonly TaskCompletionSource _ready = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly Process _process;

    private PlatformProcess(Dictionary<string, string?> environment, string[] arguments, string[] command)
    {
        if (!ServerContainers.AreRequested)
            Requires.NativeServers();
        var servers = ServerContainers.AreRequested ? "containers" : "native";
        var start = new ProcessStartInfo(command[0], [.. command[1..], $"--Servers={servers}", $"--DataDirectory={_data}"])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            // Collect coverage only for the test process.
            Environment =
            {
                ["DOTNET_STARTUP_HOOKS"] = null,
                ["CORECLR_ENABLE_PROFILING"] = null,
                [MarkVariable] = _mark,
                // No proxy exists at this address, so requests through it fail.
                ["HTTP_PROXY"] = "http://127.0.0.1:9",
                ["http_proxy"] = "http://127.0.0.1:9",
                ["NO_PROXY"] = null,
                ["no_proxy"] = null,
            },
        };
        // Use the environment, because other processes could inherit it.
        foreach (var (parameter, value) in Secrets)
            start.Environment[$"Parameters__{parameter}"] = value;
        foreach (var (name, value) in environment)
            start.Environment[name] = value;
        foreach (var argument in arguments)
            start.ArgumentList.Add(argument);
        _process = new Process { StartInfo = start, EnableRaisingEvents = true };
        _process.OutputDataReceived += (_, line) => Receive(line.Data);
        _process.ErrorDataReceived += (_, line) => Receive(line.Data);
        _process.Exited += (_, _) => _ready.TrySetException(new InvalidOperationException($"The platform has exited:\n{Output}"));
    }

    /// <summary>The command that starts the existing build.</summary>
    public static string[] Command => [Path.Combine(Repository.Root, "run"), "--no-build"];

    /// <summary>The secrets by parameter name.</summary>
    public IReadOnlyDictionary<string, string> Secrets { get; } =
        new[] { "mysql-password", "messaging-password", "admin-password", "internal-secret" }.ToDictionary(
            parameter => parameter,
            _ => RandomNumberGenerator.GetHexString(20)
        );

    /// <summary>The output so far.</summary>
    public string Output => string.Join('\n', _lines);

    /// <summary>The commands of the processes that are still running.</summary>
    public IReadOnlyList<string> RemainingProcesses => [.. Processes.Select(process => process.Command)];

    /// <summary>The running processes with their environment variables.</summary>
    public IReadOnlyList<(string Command, string Environment)> Processes =>
        [
            .. from directory in Directory.EnumerateDirectories("/proc")
            where int.TryParse(Path.GetFileName(directory), NumberStyles.None, CultureInfo.InvariantCulture, out _)
            let environment = ReadFile(Path.Combine(directory, "environ"))
            where environment.Split('\0').Contains($"{MarkVariable}={_mark}")
            select (ReadFile(Path.Combine(directory, "cmdline")).Replace('\0', ' '), environment),
        ];

    public static PlatformProcess Start(params string[] arguments) => Start([], arguments);

    /// <param name="environment">More environment variables. Null removes a variable.</param>
    /// <param name="command">Replaces <see cref="Command"/>.</param>
    public static PlatformProcess Start(Dictionary<string, string?> environment, string[] arguments, string[]? command = null)
    {
        var platform = new PlatformProcess(environment, arguments, command ?? Command);
        platform._process.Start();
        platform._process.BeginOutputReadLine();
        platform._process.BeginErrorReadLine();
        return platform;
    }

    public Task WaitUntilReadyAsync() => _ready.Task.WaitAsync(Timeout).WithOutputOnTimeoutAsync(() => Output);

    /// <summary>Waits until the console shows a text.</summary>
    public Task WaitForOutputAsync(string text) =>
        Eventually
            .IsTrueAsync(() => Task.FromResult(Output.Contains(text, StringComparison.Ordinal)), $"the console shows '{text}'", Timeout)
            .WithOutputOnTimeoutAsync(() => Output);

    /// <summary>Asserts that the console has shown a text. A failure has the whole output, of which xunit would show only the start.</summary>
    public void AssertShown(string text) => AssertShownPattern(Regex.Escape(text));

    /// <inheritdoc cref="AssertShown"/>
    public void AssertShownPattern(string pattern) =>
        Assert.True(Regex.IsMatch(Output, pattern, RegexOptions.None, Timeout), $"The console doesn't show '{pattern}':\n{Output}");

    /// <summary>Sends a signal to <c>./run</c> and returns its exit code.</summary>
    public async Task<int> StopAsync(ProcessSignal signal)
    {
        ProcessSignals.Send(_process.Id, signal);
        return await WaitForExitAsync();
    }

    /// <summary>Sends a signal to the process of this platform whose program has this file name.</summary>
    public void Signal(string program, ProcessSignal signal)
    {
        var directory = Directory
            .EnumerateDirectories("/proc")
            .Single(path =>
                ReadFile(Path.Combine(path, "environ")).Contains(_mark, StringComparison.Ordinal)
                && Path.GetFileName(ReadFile(Path.Combine(path, "cmdline")).Split('\0')[0]) == program
            );
        ProcessSignals.Send(int.Parse(Path.GetFileName(directory), CultureInfo.InvariantCulture), signal);
    }

    /// <summary>Kills the AppHost and returns the exit code of <c>./run</c>.</summary>
    public async Task<int> KillHostAsync()
    {
        var children = await File.ReadAllTextAsync($"/proc/{_process.Id}/task/{_process.Id}/children");
        ProcessSignals.Send(int.Parse(children.Split(' ')[0], CultureInfo.InvariantCulture), ProcessSignal.Kill);
        return await WaitForExitAsync();
    }

    public async Task<int> WaitForExitAsync()
    {
        await _process.WaitForExitAsync().WaitAsync(Timeout).WithOutputOnTimeoutAsync(() => Output);
        return _process.ExitCode;
    }

    public async ValueTask DisposeAsync()
    {
        if (!_process.HasExited)
            await StopAsync(ProcessSignal.Terminate);
        _process.Dispose();
        Directory.Delete(_data, recursive: true);
    }

    private static string ReadFile(string file)
    {
        try
        {
            return File.ReadAllText(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The process has exited or belongs to another user.
            return "";
        }
    }

    private void Receive(string? line)
    {
        if (line is null)
            return;
        _lines.Enqueue(line);
        if (line.Contains("The platform is ready", StringComparison.Ordinal))
            _ready.TrySetResult();
        if (line.Contains("The platform is not ready", StringComparison.Ordinal))
            _ready.TrySetException(new InvalidOperationException(Output));
    }
}
