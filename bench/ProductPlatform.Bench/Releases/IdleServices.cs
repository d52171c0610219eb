using MySqlConnector;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Platforms;
using ProductPlatform.Bench.Workloads;

namespace ProductPlatform.Bench.Releases;

/// <summary>Lets an owner work in both shops, and compares their services when they are idle again.</summary>
internal static class IdleServices
{
    internal static IEnumerable<Workload> All
    {
        get
        {
            Task<(Measurement Memory, Measurement Statements)>? idle = null;
            return
            [
                new("Idle memory", Units.Memory, ReleaseWorkloads.Baseline, async host => (await (idle ??= RunAsync(host))).Memory)
                {
                    Goal = Goal.AtMost(1),
                },
                new("SQL of an idle minute", "× statements", ReleaseWorkloads.Baseline, async host =>
                    (await (idle ??= RunAsync(host))).Statements
                )
                {
                    Goal = Goal.AtMost(1),
                },
            ];
        }
    }

    private static async Task<(Measurement Memory, Measurement Statements)> RunAsync(PlatformHost host)
    {
        var (today, released) = await host.UseBothAsync(QuietShopWorkloads.Typical);
        await Task.WhenAll(WorkAsync(today), WorkAsync(released));
        await Task.Delay(host.Options.Steady / 2);

        // Both platforms use one server, so it has to count by account.
        await using var server = await Platform.OpenAsync(host.Servers.MySqlConnectionString);
        await SetCountingAsync(server, isOn: true);
        await Task.Delay(host.Options.Steady);
        await SetCountingAsync(server, isOn: false);
        var statements = await CountPerMinuteAsync(today);
        var baseline = await CountPerMinuteAsync(released);
        return (
            ServiceMemory.Compare(today.ReadServices(ProcessUsage.ProportionalMiB), released.ReadServices(ProcessUsage.ProportionalMiB)),
            new Measurement { Figure = statements / baseline, Notes = [$"{statements:0} against {baseline:0}"] }
        );

        async Task<double> CountPerMinuteAsync(Platform platform) =>
            await Platform.ReadAsync(
                server,
                $"""
                SELECT SUM(select_commands + update_commands + other_commands) FROM information_schema.user_statistics
                WHERE user IN ('{string.Join("', '", platform.Accounts)}')
                """
            ) / host.Options.Steady.TotalMinutes;
    }

    /// <summary>The comparison of the owner's changes belongs to her work.</summary>
    private static async Task WorkAsync(Platform platform)
    {
        await OwnerSessionWorkload.WorkAsync(platform, "owner");
        await platform.WaitForComparisonAsync(DateTime.UtcNow);
    }

    private static async Task SetCountingAsync(MySqlConnection server, bool isOn)
    {
        await using var command = new MySqlCommand($"SET GLOBAL userstat = {isOn}", server);
        await command.ExecuteNonQueryAsync();
    }
}
