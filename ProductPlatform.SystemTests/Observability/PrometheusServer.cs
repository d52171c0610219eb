using System.Text.Json;
using System.Text.RegularExpressions;
using CliWrap;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Runs Prometheus with the configuration and the rules of deploy/observability.</summary>
internal sealed partial class PrometheusServer : IAsyncDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-prometheus-").FullName;
    private readonly HttpClient _client = new() { BaseAddress = new Uri($"http://127.0.0.1:{LoopbackPort.Find()}") };
    private readonly ChildProcess _process;

    /// <param name="ports">The ports on loopback by the host names in the configuration. Other hosts get no target.</param>
    /// <param name="change">Changes the text of the configuration and of each rule file.</param>
    internal PrometheusServer(IReadOnlyDictionary<string, int> ports, Func<string, string> change)
    {
        var source = Path.Combine(WatchedFleet.Folder, "prometheus");
        var rules = Directory.CreateDirectory(Path.Combine(_directory, "rules")).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(source, "rules")))
            File.WriteAllText(Path.Combine(rules, Path.GetFileName(file)), change(File.ReadAllText(file)));

        var configuration = Discovery()
            .Replace(change(File.ReadAllText(Path.Combine(source, "prometheus.yml"))), found =>
                ports.TryGetValue(found.Groups[1].Value, out var port)
                    ? $"static_configs: [{{ targets: [\"127.0.0.1:{port}\"] }}]"
                    : "static_configs: []"
            );
        File.WriteAllText(Path.Combine(_directory, "prometheus.yml"), configuration);
        _process = new ChildProcess(
            Cli.Wrap("prometheus")
                .WithArguments([
                    $"--config.file={_directory}/prometheus.yml",
                    $"--storage.tsdb.path={_directory}/data",
                    $"--web.listen-address={_client.BaseAddress!.Authority}",
                ])
        );
    }

    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        _client.Dispose();
        Directory.Delete(_directory, recursive: true);
    }

    /// <summary>Returns the data of a response of the Prometheus API.</summary>
    internal async Task<JsonElement> RequestAsync(string path)
    {
        using var response = await _client.GetAsync(path);
        var answer = await response.Content.ReadFromJsonAsync<JsonElement>();
        Assert.True(answer.GetProperty("status").GetString() == "success", $"{path}: {answer}");
        return answer.GetProperty("data");
    }

    internal async Task<JsonElement> QueryAsync(string expression) =>
        (await RequestAsync($"/api/v1/query?query={Uri.EscapeDataString(expression)}")).GetProperty("result");

    internal async Task<bool> HasAsync(string expression) => (await QueryAsync(expression)).GetArrayLength() > 0;

    internal Task WaitForTargetsAsync() =>
        Eventually.IsTrueAsync(AreAllTargetsUpAsync, "Prometheus reads all targets", TimeSpan.FromMinutes(2));

    private async Task<bool> AreAllTargetsUpAsync()
    {
        try
        {
            var targets = (await RequestAsync("/api/v1/targets")).GetProperty("activeTargets");
            return targets.GetArrayLength() > 0 && targets.EnumerateArray().All(target => target.GetProperty("health").GetString() == "up");
        }
        catch (Exception exception) when (exception is HttpRequestException or JsonException)
        {
            // Prometheus has not started yet.
            return false;
        }
    }

    [GeneratedRegex(@"dns_sd_configs: \[\{ names: \[([a-z-]+)\], type: A, port: \d+ \}\]")]
    private static partial Regex Discovery();
}
