using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Bench;

public sealed class BenchCommandTests
{
    [Theory]
    [InlineData("--quick", "lieks", "No workload has 'lieks' in its name.")]
    [InlineData("--goals", "webhook", "No workload with a goal has 'webhook' in its name.")]
    public async Task An_empty_selection_is_refused_with_advice(string option, string name, string problem)
    {
        var result = await Cli.Wrap("dotnet")
            .WithArguments([Repository.Program("bench/ProductPlatform.Load"), "bench", option, "--only", name, "--results", "unused"])
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal($"{problem} The result files in bench/results list the workloads.", result.StandardError.Trim());
        Assert.Equal(1, result.ExitCode);
    }
}
