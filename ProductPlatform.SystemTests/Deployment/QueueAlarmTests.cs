using System.Text.Json.Nodes;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>Tests that the queue alarms of ECS get their data from the workers. Amazon MQ has none for RabbitMQ 4.</summary>
public sealed class QueueAlarmTests
{
    private readonly JsonNode _resources = Deployments.Stack()["Resources"]!;

    [Theory]
    [InlineData("Admin.Worker", Topology.AdminQueue, "adminDeadLetters adminBacklog UnlikesBacklog VisitsBacklog ArrivalsBacklog")]
    [InlineData("Main.Worker", Topology.MainQueue, "mainDeadLetters mainBacklog")]
    public async Task A_worker_prints_the_length_of_each_queue_with_an_alarm(string project, string queue, string alarms)
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var worker = StartWorker(project, scenario, scenario.Broker);
        var metric = _resources["QueueLengths"]!["Properties"]!["MetricTransformations"]![0]!;
        var (queueMember, valueMember) = ($"{metric["Dimensions"]![0]!["Value"]}"[2..], $"{metric["MetricValue"]}"[2..]);
        Task WaitForLengthAsync(string name, int length) =>
            Eventually.IsTrueAsync(
                () =>
                    Task.FromResult(
                        worker.Output.Split('\n').Contains($$"""{"{{queueMember}}":"{{name}}","{{valueMember}}":{{length}}}""")
                    ),
                $"{project} prints {length} for {name}"
            );

        foreach (var alarm in alarms.Split(' ').Select(name => _resources[name]!["Properties"]!))
        {
            Assert.Equal($"{metric["MetricNamespace"]} {metric["MetricName"]}", $"{alarm["Namespace"]} {alarm["MetricName"]}");
            var dimension = Assert.Single(alarm["Dimensions"]!.AsArray())!;
            Assert.Equal($"{metric["Dimensions"]![0]!["Key"]}", $"{dimension["Name"]}");
            await WaitForLengthAsync($"{dimension["Value"]}", 0);
        }

        // The worker has then declared its queues.
        await Eventually.IsTrueAsync(
            async () =>
                (await worker.RequestAsync(HttpMethod.Get, "/health")).Contains(
                    "{\"status\":\"healthy\",\"checks\"",
                    StringComparison.Ordinal
                ),
            $"{project} is healthy"
        );
        await using var channel = await scenario.OpenChannelAsync();
        await channel.BasicPublishAsync("", queue, "not an event"u8.ToArray());
        await WaitForLengthAsync(Topology.DeadQueue(queue), 1);
    }

    [Fact]
    public async Task Without_a_broker_a_worker_prints_no_length_and_keeps_running()
    {
        await using var scenario = await Scenario.CreateAsync();
        await using var worker = StartWorker("Main.Worker", scenario, "amqp://127.0.0.1:9");

        await worker.WaitForOutputAsync("queue main.dead is unknown");

        Assert.False(worker.HasPrinted("\"messages\""));
        Assert.False(worker.HasExited);
    }

    [Fact]
    public void Missing_data_raises_every_alarm_except_for_a_share_of_no_requests()
    {
        var silent =
            from resource in _resources.AsObject()
            where $"{resource.Value!["Type"]}" == "AWS::CloudWatch::Alarm"
            where $"{resource.Value!["Properties"]!["TreatMissingData"]}" != "breaching"
            select resource.Key;

        Assert.Equal(["mainErrors", "adminErrors"], silent);
    }

    private ServiceProcess StartWorker(string project, Scenario scenario, string broker)
    {
        const string Interval = "QueueReport__Interval";
        var settings = _resources["mainworkerTask"]!["Properties"]!["ContainerDefinitions"]![0]!["Environment"]!.AsArray();
        Assert.Contains(settings, setting => $"{setting!["Name"]}" == Interval);
        return new ServiceProcess(
            project,
            [
                new("SECRET_NAME", ""),
                new("ConnectionStrings__maindb", scenario.MainDatabase),
                new("ConnectionStrings__admindb", scenario.AdminDatabase),
                new("ConnectionStrings__messaging", broker),
                new(Interval, "00:00:01"),
            ]
        );
    }
}
