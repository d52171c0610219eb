using System.ComponentModel.DataAnnotations;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Options;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Workers;

internal sealed class QueueReportOptions
{
    internal const string SectionName = "QueueReport";

    /// <summary>The time between two reports; null for none.</summary>
    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan? Interval { get; set; }
}

/// <summary>
/// Prints the length of the worker's queues as JSON lines, for alarms where the broker has no metrics for each queue. The metric filter of
/// deploy/ecs/platform.yaml reads them. They bypass the log, so that its level and format can't affect an alarm.
/// </summary>
internal sealed partial class QueueReport(
    string workerQueue,
    IEnumerable<Subscription> queues,
    QueueDepth depth,
    IOptions<QueueReportOptions> options,
    TimeProvider time,
    ILogger<QueueReport> logger
) : BackgroundService
{
    private readonly LastingFailure _failure = new(time);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (options.Value.Interval is not { } interval)
            return;

        using var timer = new PeriodicTimer(interval, time);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            foreach (var queue in queues.Select(consumed => consumed.Name).Append(Topology.DeadQueue(workerQueue)))
                await ReportAsync(queue, stoppingToken);
        }
    }

    private async Task ReportAsync(string queue, CancellationToken cancellationToken)
    {
        try
        {
            var messages = await depth.CountWaitingAsync(queue, cancellationToken);
            await Console.Out.WriteLineAsync(JsonSerializer.Serialize(new { queue, messages }), CancellationToken.None);
        }
        catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
        {
            // Catch everything, because a report must not stop the worker. A missing line raises the alarm, which 0 would not.
            var level = _failure.Add(queue);
            Log.Unknown(logger, level, queue, exception.Message);
        }
    }

    private static partial class Log
    {
        [LoggerMessage("The length of the queue {Queue} is unknown: {Reason}")]
        internal static partial void Unknown(ILogger logger, LogLevel level, string queue, string reason);
    }
}

internal static class QueueReportExtensions
{
    internal static void AddQueueReport(this IHostApplicationBuilder builder, string workerQueue)
    {
        builder.AddSettings<QueueReportOptions>(QueueReportOptions.SectionName);
        builder.AddDeadLetters();
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<QueueReport>(services, workerQueue));
    }
}
