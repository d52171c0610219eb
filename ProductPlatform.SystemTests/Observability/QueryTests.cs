using System.Text.Json;
using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Runs the queries of the alert rules and dashboards on a real Prometheus that monitors the platform.</summary>
public sealed partial class QueryTests(WatchedFleet fleet) : IClassFixture<WatchedFleet>
{
    /// <summary>Metrics that exist only after an error or a long time.</summary>
    private static readonly string[] RareMetrics =
    [
        "job:http_errors:ratio5m",
        "messaging_returned_total",
        "platform:outage:info",
        "retention_deleted_total",
    ];

    /// <summary>PromQL keywords that are not followed by a parenthesis.</summary>
    private static readonly string[] Keywords =
    [
        "and",
        "or",
        "unless",
        "bool",
        "offset",
        "by",
        "without",
        "on",
        "ignoring",
        "group_left",
        "group_right",
    ];

    [Fact]
    public async Task Every_rule_is_evaluated_without_an_error()
    {
        await Eventually.IsTrueAsync(
            async () => (await RulesAsync()).All(rule => rule.GetProperty("health").GetString() != "unknown"),
            "every rule was evaluated"
        );
        var rules = await RulesAsync();
        Assert.NotEmpty(rules);
        Assert.All(rules, rule => Assert.True(rule.GetProperty("health").GetString() == "ok", rule.ToString()));
    }

    [Fact]
    public async Task Rules_and_dashboards_use_only_existing_metrics()
    {
        var rules = (await RulesAsync()).Select(rule => rule.GetProperty("query").GetString()!);
        var asked = rules.Concat(Panels.ReadQueries("production")).SelectMany(Metrics).Except(RareMetrics).ToHashSet();
        Assert.Contains("messaging_outbox_oldest_age_seconds", asked);

        await Eventually.GetAsync(async () => asked.Except(await NamesAsync()).ToList(), missing => missing.Count == 0);
    }

    [Fact]
    public async Task Every_panel_has_data()
    {
        var empty = await Eventually.GetAsync(EmptyPanelsAsync, empty => empty.Count == 0);

        Assert.Empty(empty);
    }

    [Fact]
    public async Task A_dead_letter_triggers_its_alert()
    {
        var alert = await Eventually.GetAsync(
            () => fleet.Prometheus.QueryAsync("""ALERTS{alertname="PlatformDeadLetters", queue="main.dead"}"""),
            alerts => alerts.GetArrayLength() == 1
        );

        Assert.Equal(1, alert.GetArrayLength());
    }

    [Fact]
    public async Task A_working_platform_has_all_metrics_whose_absence_is_an_alert()
    {
        var rule = (await RulesAsync()).Single(rule => rule.GetProperty("name").GetString() == "PlatformMetricsMissing");

        var missing = await Eventually.GetAsync(
            () => fleet.Prometheus.QueryAsync(rule.GetProperty("query").GetString()!),
            samples => samples.GetArrayLength() == 0
        );

        Assert.Equal("[]", missing.GetRawText());
    }

    [Theory]
    [InlineData("""sum(signin_refused_total{reason="no such account"}) == 1""")]
    [InlineData("""certificate_not_after_seconds{job="admin-api", setting="DataProtection:CertificateFile"} - time() > 29 * 86400""")]
    public async Task The_metrics_of_the_alerts_exist(string expression)
    {
        var found = await Eventually.GetAsync(() => fleet.Prometheus.QueryAsync(expression), samples => samples.GetArrayLength() == 1);

        Assert.Equal(1, found.GetArrayLength());
    }

    /// <summary>This test is here because the fixture uses the Production environment.</summary>
    [Fact]
    public async Task The_smoke_test_accepts_only_a_working_platform()
    {
        var (shop, admin) = fleet.Addresses;

        var platform = await SmokeTestAsync(shop, admin);
        Assert.True(platform.ExitCode == 0, platform.StandardOutput + platform.StandardError);
        // The script also succeeds for a shop without products, whose likes it can't test.
        Assert.Contains("Liking by two visitors works.", platform.StandardOutput, StringComparison.Ordinal);
        Assert.NotEqual(0, (await SmokeTestAsync(admin, shop)).ExitCode);
    }

    private static async Task<BufferedCommandResult> SmokeTestAsync(string shop, string admin) =>
        await Cli.Wrap(Path.Combine(Repository.Root, "deploy", "ci", "smoke-test"))
            .WithArguments([shop, admin])
            .WithEnvironmentVariables(new Dictionary<string, string?> { ["RETRIES"] = "0" })
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

    private async Task<List<string>> EmptyPanelsAsync()
    {
        var empty = new List<string>();
        foreach (var query in Panels.ReadQueries("production").Where(query => !Metrics(query).Intersect(RareMetrics).Any()))
        {
            if ((await fleet.Prometheus.QueryAsync(query)).GetArrayLength() == 0)
                empty.Add(query);
        }

        return empty;
    }

    private async Task<List<JsonElement>> RulesAsync() =>
        [
            .. (await fleet.Prometheus.RequestAsync("/api/v1/rules"))
                .GetProperty("groups")
                .EnumerateArray()
                .SelectMany(group => group.GetProperty("rules").EnumerateArray()),
        ];

    private async Task<List<string>> NamesAsync() =>
        [.. (await fleet.Prometheus.RequestAsync("/api/v1/label/__name__/values")).EnumerateArray().Select(name => name.GetString()!)];

    /// <summary>
    /// Returns the metrics of an expression: the names that remain without labels, groupings, strings, durations and functions.
    /// </summary>
    private static IEnumerable<string> Metrics(string expression) =>
        Name().Matches(NotNames().Replace(expression, " ")).Select(name => name.Value).Except(Keywords);

    [GeneratedRegex(@"\{[^}]*\}|""[^""]*""|\[[^\]]*\]|\b(by|without|on|ignoring|group_left)\s*\([^)]*\)")]
    private static partial Regex NotNames();

    [GeneratedRegex(@"(?<![\w:.])[a-zA-Z_:][\w:]*\b(?!\s*\()")]
    private static partial Regex Name();
}
