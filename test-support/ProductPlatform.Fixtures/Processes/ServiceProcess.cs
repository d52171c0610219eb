using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;
using CliWrap;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Processes;

/// <summary>Runs a service in a separate process and records its output.</summary>
internal sealed class ServiceProcess : IAsyncDisposable
{
    private readonly ConcurrentQueue<string> _output = new();
    private readonly ChildProcess _process;
    private readonly HttpClient _client;

    internal ServiceProcess(string project, IEnumerable<KeyValuePair<string, string?>> environment, params string[] arguments)
    {
        var port = LoopbackPort.Find();
        var directory = Path.GetDirectoryName(Repository.Program(project))!;
        var variables = PictureFolder.AddTo(environment);
        variables["ASPNETCORE_URLS"] = $"http://127.0.0.1:{port}";
        var output = PipeTarget.ToDelegate(_output.Enqueue);
        // Don't propagate activities. Hosts of other tests in this process would add their trace context to the requests.
        _client = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null })
        {
            BaseAddress = new Uri($"http://127.0.0.1:{port}"),
            Timeout = TimeSpan.FromSeconds(60),
        };
        _process = new ChildProcess(
            Cli.Wrap("dotnet")
                .WithArguments([Path.Combine(directory, $"{project}.dll"), .. arguments])
                .WithWorkingDirectory(directory)
                .WithEnvironmentVariables(variables)
                .WithStandardOutputPipe(output)
                .WithStandardErrorPipe(output)
        );
        Project = project;
    }

    internal string Project { get; }

    internal string Url => _client.BaseAddress!.ToString();

    internal bool HasExited => _process.HasExited;

    internal string Output => string.Join('\n', _output);

    internal bool HasPrinted(string text) => _output.Any(line => line.Contains(text, StringComparison.Ordinal));

    /// <summary>Waits until the service responds or has exited.</summary>
    internal Task WaitUntilAliveAsync() =>
        Eventually
            .IsTrueAsync(
                async () => HasExited || (await RequestAsync(HttpMethod.Get, "/alive")).Contains("healthy", StringComparison.Ordinal),
                $"{Project} is alive",
                TimeSpan.FromMinutes(3)
            )
            .WithOutputOnTimeoutAsync(() => Output);

    /// <summary>Waits until the service has printed a text.</summary>
    internal Task WaitForOutputAsync(string text) =>
        Eventually.IsTrueAsync(() => Task.FromResult(HasPrinted(text)), $"{Project} logs '{text}'").WithOutputOnTimeoutAsync(() => Output);

    /// <summary>Returns the peak memory of the process in bytes.</summary>
    internal long PeakMemory() => Process.GetProcessById(_process.Id).PeakWorkingSet64;

    /// <summary>Ends the process at once, as a crash does.</summary>
    internal void Kill()
    {
        using var process = Process.GetProcessById(_process.Id);
        process.Kill();
    }

    internal Task<int> WaitForExitAsync() => _process.WaitForExitAsync();

    /// <summary>Returns the complete response with its headers, or the reason why there is none.</summary>
    internal async Task<string> RequestAsync(HttpMethod method, string path, string? json = null)
    {
        using var request = new HttpRequestMessage(method, path);
        if (json is not null)
            request.Content = new StringContent(json, System.Text.Encoding.UTF8, "application/json");
        try
        {
            using var response = await _client.SendAsync(request);
            return $"{method} {path}\n{response}\n{await response.Content.ReadAsStringAsync()}";
        }
        catch (Exception unanswered) when (unanswered is HttpRequestException or SocketException)
        {
            return $"{method} {path}: {unanswered.Message}";
        }
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _client.Dispose();
    }
}
