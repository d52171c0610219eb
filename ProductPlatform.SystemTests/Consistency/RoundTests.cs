using Admin.Worker.InternalApi;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Consistency;

/// <summary>Tests who runs the comparison, and how it reports.</summary>
public sealed class RoundTests : IAsyncLifetime
{
    private LossScenario _loss = null!;

    public async Task InitializeAsync() => _loss = await LossScenario.StartAsync();

    public async Task DisposeAsync() => await _loss.DisposeAsync();

    [Fact]
    public async Task Of_several_replicas_one_runs_a_round()
    {
        var first = _loss.Comparer;
        using var firstRounds = _loss.Collect<long>("consistency.rounds");
        var second = await _loss.StartComparerAsync();
        using var secondRounds = _loss.Collect<long>("consistency.rounds");
        await _loss.Platform.AdminSqlAsync($"UPDATE consistency SET due_at = UTC_TIMESTAMP() - INTERVAL 1 SECOND");

        await Task.WhenAll(LossScenario.RunRoundAsync(first), LossScenario.RunRoundAsync(second));

        Assert.Equal(1, firstRounds.GetMeasurementSnapshot().Concat(secondRounds.GetMeasurementSnapshot()).Sum(count => count.Value));
    }

    [Fact]
    public async Task Without_repairs_a_loss_is_reported_and_with_them_it_ends_by_itself()
    {
        await _loss.StartComparerAsync(("Consistency:Repair", "false"));
        var product = await _loss.AddProductAsync("Mug");
        await _loss.LikeAsync(product);
        await _loss.EditAsync(product, "Cup");
        await _loss.LoseAsync();

        await _loss.CompareAsync();
        Assert.Null(await _loss.ReadProblemAsync());
        await _loss.CompareAsync();
        await _loss.CompareAsync();

        Assert.Equal(["Mug"], await _loss.ReadShopAsync());
        Assert.Equal(0, await _loss.CountLikesAsync(product));
        Assert.Equal(2, ReadGauge("consistency.differences"));
        var warning = Assert.Single(_loss.Comparer.Services.GetFakeLogCollector().GetSnapshot()).Message;
        Assert.Matches("resync.*reconcile --repair", await _loss.ReadProblemAsync());
        var template = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "deploy/ecs/platform.yaml"));
        Assert.Contains($"FilterPattern: '\"{warning.Split(':')[0]}\"'", template, StringComparison.Ordinal);

        await _loss.StartComparerAsync(("Consistency:Interval", "00:00:01"));
        await Eventually.GetAsync(_loss.ReadProblemAsync, problem => problem is null);
        Assert.Equal(["Cup"], await _loss.ReadShopAsync());
        Assert.Equal(1, await _loss.CountLikesAsync(product));
    }

    [Fact]
    public async Task A_comparison_that_keeps_failing_is_reported_with_its_cause()
    {
        await _loss.StartComparerAsync(("Internal:Secret", "not-the-secret-of-Main"));

        await Assert.ThrowsAsync<MainUnavailableException>(_loss.CompareAsync);
        await Assert.ThrowsAsync<MainUnavailableException>(_loss.CompareAsync);
        Assert.Null(await _loss.ReadProblemAsync());
        await Assert.ThrowsAsync<MainUnavailableException>(_loss.CompareAsync);

        Assert.Contains("Set Internal__Secret", await _loss.ReadProblemAsync(), StringComparison.Ordinal);
        Assert.Equal(1, ReadGauge("consistency.stalled"));

        await _loss.StartComparerAsync();
        await _loss.CompareAsync();
        Assert.Null(await _loss.ReadProblemAsync());
        Assert.Equal(0, ReadGauge("consistency.stalled"));
    }

    private int ReadGauge(string name)
    {
        using var gauge = _loss.Collect<int>(name);
        gauge.RecordObservableInstruments();
        return gauge.LastMeasurement!.Value;
    }
}
