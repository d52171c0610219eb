using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Backup;

/// <summary>Tests the commands of <c>./run</c> with a team's own worker, the sample.</summary>
[Trait("Category", "Programs")]
public sealed class OwnWorkerTests : IAsyncLifetime, IDisposable
{
    private const string WithSample = "--Samples=true";

    private readonly Laptop _laptop = new();

    /// <summary>The libraries are built, and other tests use their files.</summary>
    public async Task InitializeAsync() =>
        await Cli.Wrap("dotnet")
            .WithArguments(["build", Path.Combine(Repository.Root, "samples", "Ranking"), "--no-dependencies", "--disable-build-servers"])
            .ExecuteBufferedAsync();

    public Task DisposeAsync() => TemporaryData.DeleteVolumesAsync(_laptop.Home);

    public void Dispose() => _laptop.Dispose();

    [Fact]
    public async Task A_worker_has_its_commands_and_a_restore_deletes_the_events_that_wait_for_it()
    {
        string backup;
        await using (await _laptop.StartAsync(WithSample))
        {
            await _laptop.RunAsync("ranking", "dead-letters", "list");
            await _laptop.AddProductsAsync("Saved teapot");
            await WaitForCopyAsync("Saved teapot");
            backup = await _laptop.RunAsync("backup");
        }

        await using (await _laptop.StartAsync())
            await _laptop.AddProductsAsync("Later jug", "Later bowl");

        await _laptop.RunAsync("restore", backup, "--replace");

        await using var restored = await _laptop.StartAsync(WithSample);
        await _laptop.AddProductsAsync("Newest vase");
        var copy = await WaitForCopyAsync("Newest vase");
        Assert.Contains("Saved teapot", copy, StringComparison.Ordinal);
        Assert.DoesNotContain("Later", copy, StringComparison.Ordinal);
    }

    private Task<string> WaitForCopyAsync(string title) =>
        Eventually.GetAsync(
            async () => (await _laptop.TryRunAsync("ranking", "database", "dump")).StandardOutput,
            dump => dump.Contains(title, StringComparison.Ordinal)
        );
}
