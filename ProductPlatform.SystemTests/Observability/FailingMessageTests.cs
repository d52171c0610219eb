using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using System.Text;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Observability;

/// <summary>Tests what an engineer learns about a message that a worker can't apply.</summary>
public sealed class FailingMessageTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>, IAsyncLifetime
{
    private Scenario _scenario = null!;
    private IHost _worker = null!;

    public async Task InitializeAsync()
    {
        _scenario = await Scenario.CreateAsync();
        await _scenario.DeclareTopologyAsync();
        _worker = await _scenario.StartAsync(
            "Main.Worker",
            builder =>
            {
                builder.AddMainData();
                builder.AddMainConsuming();
                builder
                    .Logging.AddFakeLogging()
                    .AddFilter("ProductPlatform", LogLevel.Information)
                    .AddFilter("Microsoft.Extensions.Diagnostics", LogLevel.None);
            },
            ("Messaging:QueueAgeLimit", "00:00:01"),
            ("Messaging:MaxAttempts", "2")
        );
        await SendAsync("Mug");
        await using var db = _scenario.OpenMain();
        await Eventually.IsTrueAsync(() => db.Products.AnyAsync(), "the product is stored");
    }

    public async Task DisposeAsync() => await _scenario.DisposeAsync();

    [Fact]
    public async Task A_locked_product_is_named_in_health_and_the_overview_and_is_logged_at_its_beginning_and_end()
    {
        // The dashboard asks a replica that doesn't hold the message.
        await using var standby = FullPlatform.BuildMainWorker(_scenario);
        await standby.StartAsync();
        await using var api = dashboard.Start(
            ("services:main-worker:http:0", standby.Urls.First()),
            ("Internal:Secret", Scenario.InternalSecret)
        );
        using var owner = api.NewVisitor();
        await owner.SignInAsync((await dashboard.AddUserAsync(user => user.IsSuperuser = true)).UserName!, TestPassword.Text);
        var log = _worker.Services.GetFakeLogCollector();
        using var retries = Collect<long>("messaging.retries");
        using var ages = Collect<double>("messaging.queue.oldest_age");
        const string cause = "for product 7: another transaction holds a lock (error 1205)";

        await using (await HeldLock.TakeAsync(_scenario.MainDatabase, "SELECT id FROM product WHERE id = 7 FOR UPDATE"))
        {
            await SendAsync("Cup");
            await retries.WaitForMeasurementsAsync(3, Eventually.Timeout);

            Assert.EndsWith(cause, (await CheckAsync()).Description, StringComparison.Ordinal);
            ages.RecordObservableInstruments();
            Assert.True(Assert.Single(ages.GetMeasurementSnapshot(), age => age.Tags["queue"] is "main").Value > 1);
            await Eventually.GetAsync(() => owner.ReadAsync("/admin"), page => page.Contains(cause, StringComparison.Ordinal));
        }

        await Eventually.GetAsync(CheckAsync, check => check.Status == HealthStatus.Healthy);
        await Eventually.GetAsync(() => owner.ReadAsync("/admin"), page => !page.Contains(cause, StringComparison.Ordinal));
        // A busy machine can cause other warnings, such as for a query that times out. The lock has one, from any library.
        var warnings = log.GetSnapshot()
            .Where(entry => entry.Level >= LogLevel.Warning)
            .Select(entry => $"{entry.Message} {entry.Exception}");
        Assert.Matches(
            "product 7 .*error 1205",
            Assert.Single(warnings, text => text.Contains("Lock wait timeout", StringComparison.Ordinal))
        );
        Assert.Contains("No message of 'main' waits for the database anymore.", log.PlatformMessages(LogLevel.Information));
        await standby.StopAsync();
    }

    [Theory]
    [InlineData("\"", "is not JSON")]
    [InlineData("Refused", "(error 1644)")]
    public async Task A_dead_letter_has_one_reason_in_its_header_its_trace_and_the_log(string title, string words)
    {
        var trace = ActivityTraceId.CreateRandom();
        ConcurrentQueue<Activity> spans = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "ProductPlatform.Messaging",
            Sample = (ref options) => options.Parent.TraceId == trace ? ActivitySamplingResult.AllData : ActivitySamplingResult.None,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);
        await using var db = _scenario.OpenMain();
        await db.Database.ExecuteSqlRawAsync(
            "CREATE TRIGGER refuse BEFORE UPDATE ON product FOR EACH ROW SIGNAL SQLSTATE '23000' SET MESSAGE_TEXT = 'hunter2'"
        );
        try
        {
            using var sending = new Activity("test").SetParentId(trace, ActivitySpanId.CreateRandom(), ActivityTraceFlags.Recorded).Start();
            await SendAsync(title, new() { ["traceparent"] = sending.Id });

            var letter = Assert.Single(await _scenario.TakeAsync("main.dead", 1));
            var reason = Encoding.UTF8.GetString((byte[])letter.BasicProperties.Headers!["x-reason"]!);
            Assert.Contains(words, reason, StringComparison.Ordinal);
            Assert.DoesNotContain("hunter2", reason, StringComparison.Ordinal);
            await Eventually.IsTrueAsync(
                () => Task.FromResult(spans.Any(span => span.TraceId == trace && span.StatusDescription == reason)),
                "a failed span has the reason"
            );
            Assert.EndsWith(
                reason,
                Assert.Single(_worker.Services.GetFakeLogCollector().PlatformMessages(LogLevel.Error)),
                StringComparison.Ordinal
            );
        }
        finally
        {
            await db.Database.ExecuteSqlRawAsync("DROP TRIGGER refuse");
        }
    }

    private async Task SendAsync(string title, Dictionary<string, object?>? headers = null)
    {
        await using var channel = await _scenario.OpenChannelAsync();
        await channel.SendAsync("main", "product_updated", $$"""{"id":7,"title":"{{title}}","image":"i"}""", $"{Guid.NewGuid()}", headers);
    }

    private async Task<HealthReportEntry> CheckAsync() =>
        (await _worker.Services.GetRequiredService<HealthCheckService>().CheckHealthAsync(check => check.Name == "delivery")).Entries[
            "delivery"
        ];

    private MetricCollector<T> Collect<T>(string name)
        where T : struct => new(_worker.Services.GetRequiredService<IMeterFactory>(), "ProductPlatform.Messaging", name);
}
