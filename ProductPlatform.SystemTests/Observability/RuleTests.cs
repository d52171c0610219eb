using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.SystemTests.Observability.Drill;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Tests the files of deploy/observability without a running platform.</summary>
public sealed partial class RuleTests
{
    private static readonly string Manual = Path.Combine(Repository.Root, "docs", "deploy", "monitoring.md");

    [Fact]
    public Task Prometheus_accepts_the_configuration() =>
        PromtoolAsync("check", "config", Path.Combine(WatchedFleet.Folder, "prometheus", "prometheus.yml"));

    [Fact]
    public Task Each_alert_is_triggered_only_when_expected() => PromtoolAsync(["test", "rules", .. ListFiles("tests")]);

    [Fact]
    public async Task Each_alert_has_a_test()
    {
        var tests = await ReadFilesAsync("tests");

        Assert.All(await AlertsAsync(), alert => Assert.Matches($@"alertname: {alert.Name}\s+exp_alerts:\s+- exp_labels", tests));
    }

    [Fact]
    public async Task Each_alert_links_to_its_section_in_the_documentation()
    {
        var page = await File.ReadAllTextAsync(Manual);
        var alerts = await AlertsAsync();

        Assert.All(alerts, alert => Assert.Equal($"docs/deploy/monitoring.md#{alert.Name.ToLowerInvariant()}", alert.Runbook));
        Assert.Equal(alerts.Select(alert => alert.Name), Section().Matches(page).Select(section => section.Groups[1].Value));
    }

    [Fact]
    public async Task Each_runbook_has_its_three_parts_and_the_words_of_its_incidents()
    {
        var sections = (await File.ReadAllTextAsync(Manual)).Split("\n### ");

        foreach (var (name, _) in await AlertsAsync())
        {
            var runbook = sections.Single(section => section.StartsWith($"{name}\n", StringComparison.Ordinal));
            var words = Incidents.All.Where(incident => incident.Alert == name).Select(incident => incident.Words);
            string[] expected = ["**Impact:**", "**Diagnosis:**", "**Remedy:**", .. words];
            Assert.All(expected, text => Assert.Contains(text, runbook, StringComparison.Ordinal));
        }
    }

    [Fact]
    public void Each_panel_shows_only_the_selected_environment() =>
        Assert.All(Panels.ReadQueries("staging"), query => Assert.Contains("environment=\"staging\"", query, StringComparison.Ordinal));

    [Fact]
    public async Task The_rules_and_dashboards_match_the_output_of_their_generator()
    {
        using var written = new TemporaryData();

        await GenerateAsync(Repository.Root, written.Folder);

        var files = Directory.GetFiles(written.Folder, "*", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        foreach (var file in files)
        {
            var committed = Path.Combine(Repository.Root, "deploy", Path.GetRelativePath(written.Folder, file));
            var isCurrent = await File.ReadAllTextAsync(file) == await File.ReadAllTextAsync(committed);
            Assert.True(isCurrent, $"{committed} is out of date. Run: dotnet run deploy/observability/generate.cs");
        }
    }

    [Fact]
    public async Task A_listed_service_is_scraped_and_gets_the_alerts()
    {
        using var checkout = new TemporaryData();
        var deploy = Path.Combine(checkout.Folder, "deploy");
        var templates = Directory.CreateDirectory(Path.Combine(deploy, "observability", "templates")).FullName;
        foreach (var file in Directory.GetFiles(Path.Combine(WatchedFleet.Folder, "templates")))
            File.Copy(file, Path.Combine(templates, Path.GetFileName(file)));
        await File.WriteAllTextAsync(Path.Combine(deploy, "services.txt"), "main-api Main.Api\n\nranking\tsamples/Ranking\n");
        var tests = Path.Combine(deploy, "own-service.yml");
        File.Copy(Path.Combine(Repository.Root, "ProductPlatform.SystemTests", "Observability", "own-service.yml"), tests);

        await GenerateAsync(checkout.Folder, deploy);

        await PromtoolAsync("test", "rules", tests);
        var configuration = await File.ReadAllTextAsync(Path.Combine(deploy, "observability", "prometheus", "prometheus.yml"));
        Assert.Contains("names: [ranking], type: A, port: 9090", configuration, StringComparison.Ordinal);
    }

    private static async Task GenerateAsync(string checkout, string target) =>
        await Cli.Wrap("dotnet")
            .WithArguments(["run", Path.Combine(WatchedFleet.Folder, "generate.cs"), target])
            .WithWorkingDirectory(checkout)
            // Collect coverage only for the test process.
            .WithEnvironmentVariables(
                new Dictionary<string, string?> { ["DOTNET_STARTUP_HOOKS"] = null, ["CORECLR_ENABLE_PROFILING"] = null }
            )
            .ExecuteBufferedAsync();

    private static IEnumerable<string> ListFiles(string folder) =>
        Directory.GetFiles(Path.Combine(WatchedFleet.Folder, "prometheus", folder)).Order(StringComparer.Ordinal);

    private static async Task<string> ReadFilesAsync(string folder) =>
        string.Concat(await Task.WhenAll(ListFiles(folder).Select(file => File.ReadAllTextAsync(file))));

    private static async Task<IReadOnlyList<(string Name, string Runbook)>> AlertsAsync()
    {
        var alerts = Alert()
            .Matches(await ReadFilesAsync("rules"))
            .Select(alert => (alert.Groups[1].Value, alert.Groups[2].Value))
            .ToList();
        Assert.NotEmpty(alerts);
        return alerts;
    }

    private static async Task PromtoolAsync(params string[] arguments)
    {
        var result = await Cli.Wrap(Requires.Program("promtool"))
            .WithArguments(arguments)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        Assert.True(result.ExitCode == 0, result.StandardOutput + result.StandardError);
    }

    [GeneratedRegex(@"- alert: (\w+)(?:(?!- alert:)[\s\S])*?runbook_url: (\S+)")]
    private static partial Regex Alert();

    [GeneratedRegex(@"^### (Platform\w+)$", RegexOptions.Multiline)]
    private static partial Regex Section();
}
