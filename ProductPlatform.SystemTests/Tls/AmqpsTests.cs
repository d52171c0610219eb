using Admin.Data;
using Admin.Worker;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Testing;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Tls;

[Collection(TlsTests.Name)]
public sealed class AmqpsTests(TlsServers tls) : IAsyncLifetime, IDisposable
{
    /// <summary>More than the worker has consumers, so at least one of them has tried again.</summary>
    private const int Repetitions = 8;

    private readonly FakeLoggerProvider _log = new();
    private IHost? _host;

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        if (_host is null)
            return;
        await _host.StopAsync();
        _host.Dispose();
    }

    public void Dispose() => _log.Dispose();

    [Fact]
    public async Task A_certificate_with_the_given_CA_and_the_right_name_is_trusted()
    {
        await StartAsync("ConnectionStrings:messaging", "localhost", tls.KnownCa);

        await Eventually.IsTrueAsync(async () => await GetMessagingStateAsync() == "connected", "the broker is connected");
    }

    [Fact]
    public async Task The_certificate_is_also_verified_with_RABBIT_MQ_URL()
    {
        await StartAsync("RABBIT_MQ_URL", "localhost", tls.KnownCa);

        await Eventually.IsTrueAsync(async () => await GetMessagingStateAsync() == "connected", "the broker is connected");
    }

    [Fact]
    public async Task A_wrong_name_is_rejected()
    {
        await StartAsync("ConnectionStrings:messaging", "127.0.0.1", tls.KnownCa);

        await AssertRejectedAsync("it is issued for localhost");
    }

    [Fact]
    public async Task An_unknown_CA_is_rejected()
    {
        await StartAsync("ConnectionStrings:messaging", "localhost", tls.UnknownCa);

        await AssertRejectedAsync("its CA is unknown");
    }

    [Fact]
    public async Task Without_a_CA_file_an_untrusted_CA_is_rejected()
    {
        await StartAsync("ConnectionStrings:messaging", "localhost", null);

        await AssertRejectedAsync("set Messaging__CaFile to its file");
    }

    /// <summary>Asserts that there is only one warning for repeated attempts, and no connection.</summary>
    private async Task AssertRejectedAsync(string reason)
    {
        // Each consumer has its own connection, and one can log its repetition before another has logged the warning.
        await Eventually.IsTrueAsync(
            () => Task.FromResult(CountReports(LogLevel.Warning, reason) > 0 && CountReports(LogLevel.Debug, reason) >= Repetitions),
            "the connection is rejected repeatedly"
        );
        Assert.Equal(1, CountReports(LogLevel.Warning, reason));
        Assert.Equal("disconnected", await GetMessagingStateAsync());
    }

    private int CountReports(LogLevel level, string reason) =>
        _log
            .Collector.PlatformMessages(level)
            .Count(line => line.Contains("is reconnecting", StringComparison.Ordinal) && line.Contains(reason, StringComparison.Ordinal));

    private async Task<string?> GetMessagingStateAsync() =>
        (await _host!.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(check => check.Name == "messaging"))
            .Entries["messaging"]
            .Description;

    private async Task StartAsync(string key, string name, string? caFile)
    {
        var plain = new Uri(tls.Servers.BrokerUri);
        var builder = Host.CreateApplicationBuilder(new HostApplicationBuilderSettings { DisableDefaults = true });
        builder.Configuration.AddInMemoryCollection(
            new Dictionary<string, string?>
            {
                ["SECRET_NAME"] = "",
                ["ConnectionStrings:admindb"] = await tls.Servers.CreateDatabaseAsync(),
                ["Messaging:CaFile"] = caFile,
                [key] = $"amqps://{plain.UserInfo}@{name}:{tls.AmqpsPort}",
            }
        );
        builder.Logging.SetMinimumLevel(LogLevel.Debug).AddProvider(_log);
        builder.AddServiceDefaults("admin");
        builder.AddAdminData();
        AdminWorker.AddWork(builder);
        _host = builder.Build();
        await _host.StartAsync();
    }
}
