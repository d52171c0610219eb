using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.RegularExpressions;
using CliWrap;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Runs Alertmanager as Compose does, with shorter intervals, and records what the chat and the outside monitor receive.</summary>
internal sealed partial class AlertmanagerServer : IAsyncDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-alertmanager-").FullName;
    private WebApplication? _receivers;
    private ChildProcess? _process;

    internal int Port { get; } = LoopbackPort.Find();

    /// <summary>Each message has its title in the first line.</summary>
    internal ConcurrentQueue<string> Chat { get; } = new();

    internal ConcurrentQueue<string> Heartbeats { get; } = new();

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
            await _process.DisposeAsync();
        if (_receivers is not null)
            await _receivers.DisposeAsync();
        Directory.Delete(_directory, recursive: true);
    }

    internal async Task StartAsync(bool hasMonitor = true)
    {
        Requires.Program("prometheus-alertmanager");
        var url = $"http://127.0.0.1:{LoopbackPort.Find()}";
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _receivers = builder.Build();
        _receivers.Urls.Add(url);
        _receivers.MapPost("/chat", ReceiveMessage);
        _receivers.MapPost("/monitor", (JsonElement body) => Heartbeats.Enqueue(body.GetRawText()));
        await _receivers.StartAsync();

        foreach (var file in Directory.GetFiles(Path.Combine(WatchedFleet.Folder, "alertmanager")))
        {
            var text = GroupDelay()
                .Replace(await File.ReadAllTextAsync(file), "1s")
                .Replace("exec alertmanager", "exec prometheus-alertmanager", StringComparison.Ordinal)
                .Replace("/tmp/", $"{_directory}/", StringComparison.Ordinal);
            await File.WriteAllTextAsync(Path.Combine(_directory, Path.GetFileName(file)), text);
        }

        _process = new ChildProcess(
            Cli.Wrap("sh")
                .WithArguments([Path.Combine(_directory, "start"), $"--web.listen-address=127.0.0.1:{Port}"])
                .WithEnvironmentVariables(variables =>
                    variables
                        .Set("ALERTS_URL", $"{url}/chat")
                        .Set("WATCHDOG_URL", hasMonitor ? $"{url}/monitor?status=up&key=1" : "")
                        .Set("STORAGE", Path.Combine(_directory, "data"))
                )
        );
    }

    private string ReceiveMessage(JsonElement body)
    {
        var message = body.GetProperty("attachments")[0];
        Chat.Enqueue($"{message.GetProperty("title")}\n{message.GetProperty("text")}");
        return "ok";
    }

    [GeneratedRegex(@"(?<=group_(wait|interval): )\w+")]
    private static partial Regex GroupDelay();
}
