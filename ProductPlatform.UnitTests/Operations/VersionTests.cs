using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Metrics;
using ProductPlatform.ServiceDefaults;

namespace ProductPlatform.UnitTests.Operations;

/// <summary>Tests that the log and the telemetry of a process have its version.</summary>
public sealed class VersionTests
{
    [Fact]
    public async Task A_process_logs_its_version_at_the_start()
    {
        using var host = CreateHost([]);

        await host.StartAsync();
        await host.StopAsync();

        Assert.Contains(
            $"Starting Main.Api {PlatformVersion.Text}",
            host.Services.GetFakeLogCollector().GetSnapshot().Select(entry => entry.Message)
        );
    }

    [Theory]
    [InlineData("OTEL_SERVICE_NAME", "", "main", null)]
    [InlineData("OTEL_SERVICE_NAME", "shop", "shop", null)]
    [InlineData("OTEL_RESOURCE_ATTRIBUTES", "service.version=canary", "main", "canary")]
    public void The_telemetry_has_the_version_unless_the_operator_sets_another(string key, string value, string name, string? version)
    {
        using var host = CreateHost(new() { [key] = value });

        var attributes = host.Services.GetRequiredService<MeterProvider>().GetResource().Attributes.ToDictionary();

        Assert.Equal(name, attributes["service.name"]);
        Assert.Equal(version ?? PlatformVersion.Text, attributes["service.version"]);
    }

    private static IHost CreateHost(Dictionary<string, string?> settings)
    {
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { ApplicationName = "Main.Api" });
        builder.Configuration.AddInMemoryCollection(settings);
        builder.Logging.AddFakeLogging();
        builder.AddServiceDefaults("main");
        return builder.Build();
    }
}
