using System.Diagnostics;
using System.Text.Json;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Bench.Limits;

/// <summary>Runs a limit in a separate process, so that its processor time is separate from the load generator's.</summary>
internal static class LimitProgram
{
    /// <summary>
    /// The environment variable with the connection string of the server. An argument would show the password in the process list.
    /// </summary>
    internal const string ServerVariable = "LIMIT_SERVER";

    internal static readonly string Path = typeof(LimitProgram).Assembly.Location;

    /// <summary>Runs a limit that measures itself and returns its result.</summary>
    internal static async Task<T> RunAsync<T>(string server, params string[] arguments)
    {
        var result = await Cli.Wrap("dotnet")
            .WithArguments([Path, LimitCommand.Name, .. arguments])
            .WithEnvironmentVariables(new Dictionary<string, string?> { [ServerVariable] = server })
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        return result.ExitCode == 0
            ? JsonSerializer.Deserialize<T>(result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries)[^1])!
            : throw new InvalidOperationException($"The limit {string.Join(' ', arguments)} failed: {result.StandardError}");
    }
}

/// <summary>The process of limit L1 or L4.</summary>
internal sealed class HttpLimitProcess : IAsyncDisposable
{
    private readonly Process _process;
    private readonly string _answerFile;

    private HttpLimitProcess(Process process, string answerFile, Uri address) =>
        (_process, _answerFile, Address) = (process, answerFile, address);

    internal Uri Address { get; }

    internal Meter NewMeter() => new(new Dictionary<string, int> { ["limit"] = _process.Id });

    internal static Task<HttpLimitProcess> StartAsync(FixedAnswer answer) => StartAsync("http", answer, database: null);

    internal static Task<HttpLimitProcess> StartAsync(PageSamples samples, string database) => StartAsync("page", samples, database);

    private static async Task<HttpLimitProcess> StartAsync(string command, object answer, string? database)
    {
        var port = LoopbackPort.Find();
        var address = new Uri($"http://127.0.0.1:{port}");
        var file = Path.GetTempFileName();
        await File.WriteAllBytesAsync(file, JsonSerializer.SerializeToUtf8Bytes(answer));
        var start = new ProcessStartInfo(
            "dotnet",
            [LimitProgram.Path, LimitCommand.Name, command, "--port", $"{port}", "--answer-file", file]
        );
        // Same default as the Web SDK.
        start.Environment["DOTNET_gcServer"] = "1";
        start.Environment[LimitProgram.ServerVariable] = database;
        var limit = new HttpLimitProcess(Process.Start(start)!, file, address);
        using var client = new HttpClient();
        await Eventually.IsTrueAsync(
            async () =>
            {
                try
                {
                    using var response = await client.GetAsync(address);
                    return response.IsSuccessStatusCode;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            "the HTTP limit answers"
        );
        return limit;
    }

    public async ValueTask DisposeAsync()
    {
        _process.Kill();
        await _process.WaitForExitAsync();
        _process.Dispose();
        File.Delete(_answerFile);
    }
}
