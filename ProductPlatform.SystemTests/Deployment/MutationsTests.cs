using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.SystemTests.Build;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>Tests that all mutations in eng/mutations.d apply to the current code. Running them takes an hour.</summary>
public sealed class MutationsTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-mutations-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task Every_guarantee_has_a_mutation_that_applies()
    {
        var result = await CheckAsync(Repository.Root);

        Assert.True(result.ExitCode == 0, result.StandardError);
    }

    [Fact]
    public async Task Missing_and_outdated_mutations_are_reported()
    {
        await CreateCheckoutAsync("as it is now\n", "| the database stops | nothing is lost |");

        var result = await CheckAsync(_directory);

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("broker.patch: no longer applies", result.StandardError, StringComparison.Ordinal);
        Assert.Contains("No mutation for 'the database stops'.", result.StandardError, StringComparison.Ordinal);
        Assert.DoesNotContain("has no guarantee", result.StandardError, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("echo '  Failed BrokerTests.Nothing_is_lost [1 s]'; exit 1", "detected")]
    [InlineData(
        "echo '  Failed BrokerTests.Nothing_is_lost [1 ms]'; echo '   at ProductPlatform.TestEnvironment.Servers.ServerPair.StartServersAsync(TimeSpan timeout)'; exit 1",
        "ERROR: the servers did not start"
    )]
    [InlineData("exit 0", "NOT DETECTED")]
    [InlineData("exec tail -f /dev/null", "ERROR: no test failed within 5 s")]
    [InlineData("echo 'Test Run Aborted.'; exit 1", "ERROR: the test process crashed")]
    public async Task Only_a_failed_test_detects_a_mutation(string mutatedRun, string expected)
    {
        Requires.Linux("shell scripts");
        await CreateCheckoutAsync("as it was\n");
        File.Copy(Path.Combine(Repository.Root, "eng/dotnet"), Path.Combine(_directory, "eng/dotnet"));
        var programs = new FakePrograms(_directory).Add(
            "dotnet",
            $"if grep -q 'must not' Product.cs; then {mutatedRun}; fi; echo BrokerTests"
        );
        const string Commit = "git init -q && git add . && git -c user.name=test -c user.email=test@example.org commit -qm first";

        var result = await Cli.Wrap("bash")
            .WithArguments(["-c", $"{Commit} && PATH='{programs.Folder}':$PATH eng/mutations --timeout 5"])
            .WithWorkingDirectory(_directory)
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Contains($"| {expected} |", result.StandardOutput, StringComparison.Ordinal);
        Assert.Equal(expected == "detected", result.IsSuccess);
    }

    private async Task CreateCheckoutAsync(string source, string otherGuarantee = "")
    {
        foreach (var folder in (string[])["docs/contribute", "eng/mutations.d"])
            Directory.CreateDirectory(Path.Combine(_directory, folder));
        File.Copy(Path.Combine(Repository.Root, "eng/mutations"), Path.Combine(_directory, "eng/mutations"));
        await File.WriteAllTextAsync(
            Path.Combine(_directory, "docs/contribute/architecture.md"),
            $"""
            ## What can go wrong, and what happens
            | what | then |
            |---|---|
            | the broker stops | nothing is lost |
            {otherGuarantee}
            """
        );
        await File.WriteAllTextAsync(Path.Combine(_directory, "Product.cs"), source);
        await File.WriteAllTextAsync(
            Path.Combine(_directory, "eng/mutations.d/broker.patch"),
            """
            Guarantee: the broker stops
            Mutation: nothing is confirmed
            Tests: BrokerTests
            diff --git a/Product.cs b/Product.cs
            --- a/Product.cs
            +++ b/Product.cs
            @@ -1 +1 @@
            -as it was
            +as it must not be

            """
        );
    }

    private static Task<BufferedCommandResult> CheckAsync(string checkout) =>
        Cli.Wrap(Requires.Program("bash"))
            .WithArguments([Path.Combine(checkout, "eng", "mutations"), "--check"])
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync()
            .Task;
}
