using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability.Drill;

/// <summary>Causes each of the <see cref="Incidents"/>. <c>./test drill product-locked</c> runs one.</summary>
[Trait("Category", "Drill")]
public sealed class DrillTests(DrillFixture drill) : IClassFixture<DrillFixture>
{
    private const int ShownLogLines = 30;

    /// <summary>Pending alerts count too. Failed and slow requests of the platform stay in their figures for minutes.</summary>
    private const string Problems = """
        ALERTS{alertname!~"Platform(Watchdog|Errors|Slow|LikeDrift)"} or up == 0 or health_check_status{job!="billing"} > 0
        """;

    public static TheoryData<string> Names => [.. Incidents.All.Select(incident => incident.Name)];

    [Theory]
    [MemberData(nameof(Names))]
    public async Task An_incident_is_reported_with_its_cause_until_it_ends(string name)
    {
        var incident = Incidents.All.Single(candidate => candidate.Name == name);
        await WaitUntilQuietAsync("before the incident");
        drill.Alertmanager.Chat.Clear();
        drill.Platform.SkipLogs();

        var remedy = await incident.CauseAsync(drill.Platform);
        try
        {
            if (incident.Alert is not null)
                await WaitAsync(() => Task.FromResult(ListAlerts("FIRING").Contains(incident.Alert)), $"the chat gets {incident.Alert}");
            else
                await WaitAsync(() => HasHealedAsync(incident), "the event has missed its queue, and has arrived");
            await WaitAsync(() => IsCauseNamedAsync(incident), $"{incident.Project} says '{incident.Words}'");
        }
        finally
        {
            await remedy();
        }

        await WaitUntilQuietAsync("after the remedy");
        await drill.Platform.WaitForPriceAsync();
        var others = ListAlerts("FIRING");
        others.RemoveAll(alert => alert == incident.Alert || (incident.Restarts && alert == "PlatformServiceDown"));
        if (others.Count > 0)
            Assert.Fail($"The chat also got {string.Join(", ", others)}.\n{await DescribeAsync()}");
    }

    [Fact]
    public async Task A_failing_application_beside_the_platform_is_in_no_alert_and_no_panel()
    {
        await WaitAsync(
            () => drill.Prometheus.HasAsync("""http_server_request_duration_seconds_count{job="billing"} > 3"""),
            "the other application fails"
        );

        foreach (var query in Panels.ReadQueries("staging").Append("last_over_time(ALERTS[1h])"))
        {
            var result = (await drill.Prometheus.QueryAsync(query)).GetRawText();
            if (result.Contains("billing", StringComparison.Ordinal))
                Assert.Fail($"{query} returns {result}");
        }
    }

    [Fact]
    public Task The_watchdog_reaches_the_outside_monitor() =>
        WaitAsync(() => Task.FromResult(!drill.Alertmanager.Heartbeats.IsEmpty), "the monitor has a heartbeat");

    /// <summary>Reads titles such as "FIRING: PlatformErrors (staging)".</summary>
    private List<string> ListAlerts(string status) =>
        [
            .. drill
                .Alertmanager.Chat.Select(message => message.Split([' ', '\n']))
                .Where(words => words[0] == $"{status}:")
                .Select(words => words[1]),
        ];

    /// <summary>Causes the incident again if it has left no trace. The services can renew the binding before the event is published.</summary>
    private async Task<bool> HasHealedAsync(Incident incident)
    {
        await drill.Platform.WaitForPriceAsync();
        if (await IsCauseNamedAsync(incident))
            return true;

        await incident.CauseAsync(drill.Platform);
        return false;
    }

    private async Task<bool> IsCauseNamedAsync(Incident incident)
    {
        var health = await drill.Platform.ReadHealthAsync(incident.Project);
        string[] texts = [.. drill.Alertmanager.Chat, health, drill.Platform.ReadLog(incident.Project)];
        return texts.Any(text => text.Contains(incident.Words, StringComparison.Ordinal));
    }

    private Task WaitUntilQuietAsync(string moment) =>
        WaitAsync(
            async () => !await drill.Prometheus.HasAsync(Problems) && !ListAlerts("FIRING").Except(ListAlerts("RESOLVED")).Any(),
            $"the platform is healthy and all notifications are resolved {moment}"
        );

    private async Task WaitAsync(Func<Task<bool>> condition, string what)
    {
        try
        {
            await Eventually.IsTrueAsync(condition, what, TimeSpan.FromSeconds(90), TimeSpan.FromMilliseconds(500));
        }
        catch (TimeoutException timeout)
        {
            Assert.Fail($"{timeout.Message}\n{await DescribeAsync()}");
        }
    }

    private async Task<string> DescribeAsync()
    {
        var problems = await drill.Prometheus.QueryAsync(Problems);
        List<string> lines = [$"Prometheus: {problems}", "Chat:", .. drill.Alertmanager.Chat];
        foreach (var project in DrillPlatform.Projects)
        {
            lines.Add($"{project}: {await drill.Platform.ReadHealthAsync(project)}");
            lines.AddRange(drill.Platform.ReadLog(project).Split('\n').TakeLast(ShownLogLines));
        }

        return string.Join('\n', lines);
    }
}
