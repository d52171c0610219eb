using Main.Data;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Database.Changes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Shop.Memory;

/// <summary>Tests how long the background waits before it reloads a cache.</summary>
public sealed class ReloadPauseTests
{
    [Theory]
    [InlineData(500, false, 60, 62)]
    [InlineData(100_000, false, 235, 265)]
    [InlineData(1_000_000, false, 1800, 2100)]
    [InlineData(100_000, true, 1, 30)]
    public async Task The_pause_grows_with_the_catalogue_unless_a_cache_is_fragmented(
        int products,
        bool isFragmented,
        int minSeconds,
        int maxSeconds
    )
    {
        var time = new SkippingTime();
        await using var services = new ServiceCollection()
            .AddScoped(_ => Scenario.OpenMain("Server=unused.invalid"))
            .AddSingleton<TimeProvider>(time)
            .AddLogging()
            .AddCacheSource<MainDbContext>((_, _) => Task.FromResult(products))
            .BuildServiceProvider();
        var reloader = services.GetRequiredService<CacheReloader<MainDbContext>>();
        var reloaded = new TaskCompletionSource<TimeSpan>(TaskCreationOptions.RunContinuationsAsynchronously);
        reloader.Add(() => Task.FromResult(reloaded.TrySetResult(time.Skipped)), () => isFragmented);

        await reloader.StartAsync(CancellationToken.None);

        Assert.InRange((await reloaded.Task.WaitAsync(Eventually.Timeout)).TotalSeconds, minSeconds, maxSeconds);
    }

    /// <summary>Ends each delay at once, and adds up their times.</summary>
    private sealed class SkippingTime : TimeProvider
    {
        internal TimeSpan Skipped { get; private set; }

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            Skipped += dueTime;
            return base.CreateTimer(callback, state, TimeSpan.Zero, period);
        }
    }
}
