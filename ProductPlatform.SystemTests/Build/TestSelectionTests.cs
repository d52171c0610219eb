using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.SystemTests.Database;

namespace ProductPlatform.SystemTests.Build;

public sealed class TestSelectionTests
{
    [Theory]
    [InlineData(null, 0, "Skipped: 1")]
    [InlineData("1", 1, "Failed: 1")]
    public async Task A_test_whose_fixture_needs_Linux_is_skipped_elsewhere_unless_all_are_required(
        string? required,
        int exitCode,
        string summary
    )
    {
        const string Test = nameof(DriverFailureTests.A_connection_to_a_killed_server_is_lost);

        var result = await Cli.Wrap("dotnet")
            .WithArguments([
                "test",
                typeof(DriverFailureTests).Assembly.Location,
                "--filter",
                Test,
                "--logger",
                "console;verbosity=detailed",
            ])
            .WithEnvironmentVariables(variables =>
                variables.Set("ONLY_PORTABLE_TESTS", "1").Set("REQUIRE_ALL_TESTS", required).Set("DOTNET_CLI_UI_LANGUAGE", "en")
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal(exitCode, result.ExitCode);
        Assert.Contains(summary, result.StandardOutput, StringComparison.Ordinal);
        Assert.Contains("This test needs Linux for servers", result.StandardOutput, StringComparison.Ordinal);
    }
}
