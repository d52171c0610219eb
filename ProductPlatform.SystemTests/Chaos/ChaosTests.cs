using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;
using Xunit.Abstractions;

namespace ProductPlatform.SystemTests.Chaos;

/// <summary>Runs <c>./chaos --short</c>.</summary>
[Trait("Category", "Chaos")]
public sealed class ChaosTests(ITestOutputHelper output)
{
    [Fact]
    public Task No_data_is_lost_or_duplicated_during_faults() => RunAsync("faults", "--short");

    [Fact]
    public Task Events_that_the_broker_has_lost_are_repaired_without_a_command() => RunAsync("losses", "--short");

    [Fact]
    public Task No_request_fails_or_waits_while_the_broker_is_unavailable() => RunAsync("outage", "--short");

    /// <summary>Needs MySQL: <c>./test --servers conda-forge --filter Category=Cluster</c>.</summary>
    [Fact]
    [Trait("Category", "Cluster")]
    public Task Events_flow_without_a_broker_node_and_a_long_election_repeats_no_change() => RunAsync("--cluster", "--short");

    private async Task RunAsync(params string[] arguments)
    {
        Requires.NativeServers();
        var result = await Cli.Wrap("dotnet")
            .WithArguments([Repository.Program("bench/ProductPlatform.Load"), .. arguments])
            // Collect coverage only for the test process.
            .WithEnvironmentVariables(
                new Dictionary<string, string?> { ["DOTNET_STARTUP_HOOKS"] = null, ["CORECLR_ENABLE_PROFILING"] = null }
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();
        output.WriteLine(result.StandardOutput);
        Assert.True(result.ExitCode == 0, result.StandardOutput + result.StandardError);
    }
}
