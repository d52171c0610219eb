using System.Net.Http.Json;
using System.Text.Json;
using CliWrap;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Runs Alertmanager with the configuration of deploy/observability. Only its address and intervals differ.</summary>
public sealed class AlertmanagerTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-alertmanager-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task An_alert_is_sent_to_the_configured_address()
    {
        Requires.Program("prometheus-alertmanager");
        var (chat, manager) = (LoopbackPort.Find(), LoopbackPort.Find());
        var received = new TaskCompletionSource<JsonElement>();
        await using var webhook = WebApplication.Create();
        webhook.Urls.Add($"http://127.0.0.1:{chat}");
        webhook.MapPost("/hook", async (HttpRequest request) => received.TrySetResult(await request.ReadFromJsonAsync<JsonElement>()));
        await webhook.StartAsync();

        var source = Path.Combine(WatchedFleet.Folder, "alertmanager");
        var configuration = await File.ReadAllTextAsync(Path.Combine(source, "alertmanager.yml"));
        await File.WriteAllTextAsync(
            Path.Combine(_directory, "alertmanager.yml"),
            configuration
                .Replace("group_wait: 30s", "group_wait: 0s", StringComparison.Ordinal)
                .Replace("/tmp/", $"{_directory}/", StringComparison.Ordinal)
        );
        var script = await File.ReadAllTextAsync(Path.Combine(source, "start"));
        await File.WriteAllTextAsync(
            Path.Combine(_directory, "start"),
            script
                .Replace("exec alertmanager", "exec prometheus-alertmanager", StringComparison.Ordinal)
                .Replace("/tmp/", $"{_directory}/", StringComparison.Ordinal)
        );
        await using var process = new ChildProcess(
            Cli.Wrap("sh")
                .WithArguments([Path.Combine(_directory, "start"), $"--web.listen-address=127.0.0.1:{manager}"])
                .WithEnvironmentVariables(variables =>
                    variables.Set("ALERTS_URL", $"http://127.0.0.1:{chat}/hook").Set("STORAGE", Path.Combine(_directory, "data"))
                )
        );

        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{manager}") };
        var alert = new
        {
            labels = new { alertname = "PlatformErrors" },
            annotations = new { summary = "6 % of the requests fail", runbook_url = "docs/deploy/monitoring.md#platformerrors" },
        };
        await Eventually.IsTrueAsync(
            async () =>
            {
                try
                {
                    using var answer = await http.PostAsJsonAsync("/api/v2/alerts", new[] { alert });
                    return answer.IsSuccessStatusCode;
                }
                catch (HttpRequestException)
                {
                    return false;
                }
            },
            "Alertmanager accepts the alert"
        );

        var message = (await received.Task.WaitAsync(TimeSpan.FromMinutes(1))).GetProperty("attachments")[0];
        Assert.Equal("FIRING: PlatformErrors", message.GetProperty("title").GetString());
        Assert.Contains("6 % of the requests fail", message.GetProperty("text").GetString(), StringComparison.Ordinal);
    }
}
