using System.Diagnostics;
using Microsoft.Extensions.Configuration;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Scenarios.Injection;
using ProductPlatform.TestEnvironment;
using RabbitMQ.Client;
using RabbitMQ.Client.Events;

namespace ProductPlatform.Scenarios.Cluster;

/// <summary>Breaks one cluster at a time and measures the recovery. A node returns only after the platform has worked without it.</summary>
internal sealed class ClusterFaults(MySqlGroup group, BrokerCluster brokers, RecoveryProbe probe, FaultLog log, ChaosOptions options)
{
    private static readonly TimeSpan EventGoal = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan WriteGoal = TimeSpan.FromSeconds(5);

    /// <summary>For times that the timeouts of the servers determine.</summary>
    private static readonly TimeSpan NoGoal = TimeSpan.MaxValue;

    /// <summary>The number of killed broker nodes after which an event replaced a later one.</summary>
    internal int OutOfOrder { get; private set; }

    /// <summary>Runs the two kills, and then rounds of all faults in random order until the time is over.</summary>
    internal async Task RunAsync(CancellationToken stopping)
    {
        var random = options.RandomFor("cluster");
        await probe.WaitForEventsAsync();
        Func<Task>[] kills = [KillBrokerAsync, KillPrimaryDuringCommitsAsync];
        Func<Task>[] others = [FreezeBrokerAsync, RestartBrokerAsync, FreezePrimaryAsync, RestartPrimaryAsync, FreezeSecondariesAsync];
        foreach (var fault in kills)
            await InjectAsync(fault);

        while (!stopping.IsCancellationRequested)
        {
            random.Shuffle(others);
            foreach (var fault in others.Concat(kills).TakeWhile(_ => !stopping.IsCancellationRequested))
                await InjectAsync(fault);
        }
    }

    private async Task InjectAsync(Func<Task> fault)
    {
        await fault();
        await group.RejoinAsync();
        await probe.WaitForHealthAsync("healthy");
    }

    private async Task KillBrokerAsync()
    {
        var node = await brokers.FindConsumerAsync(Topology.MainQueue);
        await using var holder = await HoldDeadLettersAsync(node);
        await using var scenario = group.CreateScenario(await group.WaitForPrimaryAsync(), brokers.GetRunningAddress(except: node));
        var order = new OrderProbe(scenario);

        await order.HoldEventDuringAsync(node.KillAsync);
        await Task.WhenAll(order.SendLaterEventAsync(), WaitForBrokersAsync("broker node killed", EventGoal));
        if (!await order.IsInOrderAsync())
            OutOfOrder++;
        await node.StartAsync();
    }

    private Task RestartBrokerAsync() =>
        BreakBrokerAsync("broker node stopped", node => node.StopAsync(), node => node.StartAsync(), EventGoal);

    private Task FreezeBrokerAsync() =>
        BreakBrokerAsync("broker node frozen", node => node.FreezeAsync(), node => node.ResumeAsync(), NoGoal);

    private Task RestartPrimaryAsync() => BreakPrimaryAsync("primary stopped", node => node.StopAsync(), node => node.StartAsync());

    private Task FreezePrimaryAsync() => BreakPrimaryAsync("primary frozen", node => node.FreezeAsync(), node => node.ResumeAsync());

    /// <summary>Breaks the node of the active Main.Worker, on which an operator is also reading the dead letters.</summary>
    private async Task BreakBrokerAsync(string fault, Func<ClusterNode, Task> inject, Func<ClusterNode, Task> repair, TimeSpan goal)
    {
        var node = await brokers.FindConsumerAsync(Topology.MainQueue);
        await using var holder = await HoldDeadLettersAsync(node);
        await inject(node);
        await WaitForBrokersAsync(fault, goal);
        await repair(node);
    }

    private async Task<IConnection> HoldDeadLettersAsync(ClusterNode node)
    {
        var factory = new ConnectionFactory { Uri = new Uri(brokers.GetAddress(node.Host)), AutomaticRecoveryEnabled = false };
        var holder = await factory.CreateConnectionAsync();
        var channel = await holder.CreateChannelAsync();
        await channel.QueueDeclareAsync("main.dead.lock", durable: false, exclusive: true, autoDelete: false);
        await channel.BasicConsumeAsync("main.dead", autoAck: false, new AsyncEventingBasicConsumer(channel));
        return holder;
    }

    /// <summary>Measures the time until events flow again, and then lists the dead letters.</summary>
    private async Task WaitForBrokersAsync(string fault, TimeSpan goal)
    {
        log.Count(fault);
        await MeasureAsync($"{fault}: until events flow", probe.WaitForEventsAsync, goal);
        await DeadLetterStore
            .Create(brokers.Address, new ConfigurationBuilder().Build())
            .ListAsync(Topology.MainQueue, 0, 1, CancellationToken.None);
    }

    private async Task BreakPrimaryAsync(string fault, Func<ClusterNode, Task> inject, Func<ClusterNode, Task> repair)
    {
        var node = await group.WaitForPrimaryAsync();
        await inject(node);
        log.Count(fault);
        await MeasureAsync($"{fault}: election", group.WaitForPrimaryAsync, NoGoal);
        await Task.WhenAll(
            MeasureAsync($"{fault}: from the election to writes", probe.WaitForWritesAsync, WriteGoal),
            MeasureAsync($"{fault}: from the election to events", probe.WaitForEventsAsync, NoGoal)
        );
        await repair(node);
    }

    /// <summary>Kills the primary while the group has commits that it hasn't answered, and makes the election last more than 30 s.</summary>
    private async Task KillPrimaryDuringCommitsAsync()
    {
        const string Committing = "SELECT COUNT(*) > 2 FROM performance_schema.processlist WHERE info = 'commit'";
        await SetExpelTimeoutAsync("30");
        await BreakPrimaryAsync(
            "primary killed",
            async node =>
            {
                await group.QueryAsync(node.Port, "SET GLOBAL binlog_group_commit_sync_delay = 1000000");
                await Eventually.GetAsync(() => group.QueryAsync(node.Port, Committing), found => found == "1", ClusterNode.StartTimeout);
                await node.KillAsync();
            },
            node => node.StartAsync()
        );
        await SetExpelTimeoutAsync("DEFAULT");

        Task SetExpelTimeoutAsync(string seconds) =>
            Task.WhenAll(
                group.Nodes.Select(node => group.QueryAsync(node.Port, $"SET GLOBAL group_replication_member_expel_timeout = {seconds}"))
            );
    }

    /// <summary>Without a majority, the primary answers queries but can't commit.</summary>
    private async Task FreezeSecondariesAsync()
    {
        var secondaries = group.Nodes.Except([await group.WaitForPrimaryAsync()]).ToList();
        await Task.WhenAll(secondaries.Select(node => node.FreezeAsync()));
        log.Count("secondaries frozen");
        await MeasureAsync("secondaries frozen: until health is degraded", () => probe.WaitForHealthAsync("degraded"), NoGoal);
        await Task.WhenAll(secondaries.Select(node => node.ResumeAsync()));
    }

    private async Task MeasureAsync(string what, Func<Task> wait, TimeSpan goal)
    {
        var started = Stopwatch.GetTimestamp();
        await wait();
        log.Measure(what, Stopwatch.GetElapsedTime(started), options.ChecksGoals ? goal : NoGoal);
    }
}
