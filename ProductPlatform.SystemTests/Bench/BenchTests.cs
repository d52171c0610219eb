using System.Text.Json;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;
using Xunit.Abstractions;

namespace ProductPlatform.SystemTests.Bench;

/// <summary>Runs the benchmarks with <c>--quick</c>, as <c>./test bench</c> does. The figures are not checked.</summary>
[Trait("Category", "Bench")]
public sealed class BenchTests(ITestOutputHelper output)
{
    private const int Workloads = 87;

    [Fact]
    public async Task Every_workload_has_a_result()
    {
        var results = Directory.CreateTempSubdirectory("productplatform-").FullName;
        try
        {
            Requires.NativeServers();
            Requires.Program("wrk");
            Requires.Chromium();
            var result = await Cli.Wrap("dotnet")
                .WithArguments([Repository.Program("bench/ProductPlatform.Load"), "bench", "--quick", "--results", results])
                // Collect coverage only for the test process.
                .WithEnvironmentVariables(
                    new Dictionary<string, string?> { ["DOTNET_STARTUP_HOOKS"] = null, ["CORECLR_ENABLE_PROFILING"] = null }
                )
                .WithValidation(CommandResultValidation.None)
                .ExecuteBufferedAsync();
            output.WriteLine(result.StandardOutput);
            Assert.True(result.ExitCode == 0, result.StandardOutput + result.StandardError);

            var table = await File.ReadAllTextAsync(Assert.Single(Directory.GetFiles(results, "*.md")));
            using var run = JsonDocument.Parse(await File.ReadAllBytesAsync(Assert.Single(Directory.GetFiles(results, "*.json"))));
            var rows = run.RootElement.GetProperty("rows").EnumerateArray().ToList();
            Assert.Equal(Workloads, rows.Count);
            Assert.All(rows, row =>
            {
                Assert.True(double.IsFinite(row.GetProperty("measured").GetProperty("figure").GetDouble()));
                Assert.Contains($"| {row.GetProperty("name").GetString()} |", table, StringComparison.Ordinal);
            });
        }
        finally
        {
            Directory.Delete(results, recursive: true);
        }
    }
}
