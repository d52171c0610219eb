using System.Text.Json;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.Logging;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Builds while an audit source reports advisories of all severities, as the public NuGet source can after a release.</summary>
public sealed class AdvisoryTests : IAsyncLifetime, IDisposable
{
    private readonly SmallCheckout _checkout = new();
    private WebApplication _source = null!;

    public async Task InitializeAsync()
    {
        var address = $"http://127.0.0.1:{LoopbackPort.Find()}";
        var advisories = Enumerable
            .Range(0, 4)
            .Select(severity => new
            {
                severity,
                url = $"{address}/{severity}",
                versions = "(, 99.0.0)",
            });
        var builder = WebApplication.CreateSlimBuilder();
        builder.Logging.ClearProviders();
        _source = builder.Build();
        _source.Urls.Add(address);
        _source.MapGet("/index.json", () =>
            $$"""{"version":"3.0.0","resources":[{"@id":"{{address}}/pages","@type":"VulnerabilityInfo/6.7.0"}]}"""
        );
        _source.MapGet("/pages", () => $$"""[{"@name":"all","@id":"{{address}}/all","@updated":"2026-01-01T00:00:00Z"}]""");
        _source.MapGet("/all", () => new { mysqlconnector = advisories });
        await _source.StartAsync();
        _checkout.UseSources(audit: $"{address}/index.json");
    }

    public async Task DisposeAsync() => await _source.DisposeAsync();

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task An_advisory_is_a_warning_of_the_build()
    {
        var output = await _checkout.SucceedAsync("dotnet", "build", SmallCheckout.Project);

        Assert.All(["NU1901", "NU1902", "NU1903", "NU1904"], code => Assert.Contains($"warning {code}", output, StringComparison.Ordinal));
    }

    [Fact]
    public async Task The_scripts_show_each_advisory_once_and_only_the_audit_of_the_pipeline_fails()
    {
        Requires.Linux("shell scripts");
        await _checkout.SucceedAsync("dotnet", "new", "sln", "--name", "ProductPlatform", "--format", "sln", "--no-update-check");
        await _checkout.SucceedAsync("dotnet", "sln", "add", SmallCheckout.Project);

        var build = await _checkout.SucceedAsync("bash", "-euc", ". eng/dotnet; build_quietly ProductPlatform.sln");
        var (exitCode, audit) = await _checkout.RunAsync("bash", "deploy/ci/audit-dependencies");

        Assert.Equal(4, build.Split('\n').Count(line => line.StartsWith("Warning NU190", StringComparison.Ordinal)));
        Assert.Equal(1, exitCode);
        Assert.Contains("> MySqlConnector", audit, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unavailable_audit_source_is_a_warning()
    {
        await _source.StopAsync();

        var output = await _checkout.SucceedAsync("dotnet", "restore", SmallCheckout.Project);

        Assert.Contains("warning NU1900", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Admin.Api")]
    [InlineData("Admin.Worker")]
    [InlineData("Main.Api")]
    [InlineData("Main.Worker")]
    public async Task Each_service_has_a_database_driver_that_protects_the_password(string project)
    {
        using var dependencies = JsonDocument.Parse(
            await File.ReadAllTextAsync(Path.ChangeExtension(Repository.Program(project), "deps.json"))
        );

        var libraries = dependencies.RootElement.GetProperty("libraries").EnumerateObject().Select(library => library.Name.Split('/'));
        var version = Version.Parse(libraries.Single(parts => parts[0] == "MySqlConnector")[1]);

        Assert.True(version >= new Version(2, 6, 1), $"GHSA-473q-m89c-ghf8 affects MySqlConnector {version}.");
    }
}
