using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

public sealed class AlertmanagerTests
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task An_alert_reaches_the_chat_and_the_watchdog_only_the_outside_monitor(bool hasMonitor)
    {
        await using var manager = new AlertmanagerServer();
        await manager.StartAsync(hasMonitor);

        await Eventually.IsTrueAsync(() => TrySendAsync(manager, "PlatformWatchdog"), "Alertmanager accepts the alert");
        Assert.True(await TrySendAsync(manager, "PlatformErrors"));

        await Eventually.IsTrueAsync(() => Task.FromResult(!manager.Chat.IsEmpty), "the chat has a message");
        if (hasMonitor)
            await Eventually.IsTrueAsync(() => Task.FromResult(!manager.Heartbeats.IsEmpty), "the monitor has a heartbeat");
        Assert.StartsWith(
            "FIRING: PlatformErrors (staging)\n6 % of the requests fail",
            Assert.Single(manager.Chat),
            StringComparison.Ordinal
        );
    }

    private static async Task<bool> TrySendAsync(AlertmanagerServer manager, string name)
    {
        using var http = new HttpClient();
        var alert = new
        {
            labels = new { alertname = name, environment = "staging" },
            annotations = new { summary = "6 % of the requests fail" },
        };
        try
        {
            using var answer = await http.PostAsJsonAsync($"http://127.0.0.1:{manager.Port}/api/v2/alerts", new[] { alert });
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false;
        }
    }
}
