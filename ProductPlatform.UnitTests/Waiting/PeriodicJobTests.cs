using System.Collections.Concurrent;
using System.Diagnostics;
using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.Metrics.Testing;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Database.Jobs;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Waiting;

public sealed class PeriodicJobTests : IAsyncLifetime, IDisposable
{
    private readonly CountingClock _time = new();
    private readonly string _name = Guid.NewGuid().ToString();
    private readonly ServiceProvider _services;
    private readonly Job _job;

    public PeriodicJobTests()
    {
        _services = new ServiceCollection().AddSingleton<TimeProvider>(_time).AddMetrics().AddFakeLogging().BuildServiceProvider();
        _job = new Job(_services, _name);
    }

    public async Task InitializeAsync()
    {
        await _job.StartAsync(default);
        await WaitForPauseAsync(1);
    }

    public Task DisposeAsync() => _job.StopAsync(default);

    public void Dispose()
    {
        _job.Dispose();
        _services.Dispose();
    }

    [Fact]
    public async Task A_failing_job_is_logged_now_and_then_tries_again_sooner_and_is_overdue_until_it_succeeds()
    {
        _job.Work = () => throw new InvalidOperationException("Broken");

        await AdvanceAsync(TimeSpan.FromMinutes(1));
        await AdvanceAsync(TimeSpan.FromMinutes(15));
        await AdvanceAsync(TimeSpan.FromMinutes(15));

        Assert.Equal(30 * 60, ReadOverdue());
        Assert.Equal(
            ["Broken", "Broken", "Broken"],
            _services.GetFakeLogCollector().GetSnapshot().Select(entry => entry.Exception?.Message)
        );
        _job.Work = () => 0;
        await AdvanceAsync(TimeSpan.FromMinutes(15));
        _time.Advance(TimeSpan.FromHours(5));
        Assert.Equal((4, 0), (_job.Runs, ReadOverdue()));
        Assert.EndsWith("works again.", _services.GetFakeLogCollector().LatestRecord.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unavailable_database_makes_the_job_overdue_without_a_warning()
    {
        _job.Work = () => throw new DatabaseBusyException("Busy");

        await AdvanceAsync(TimeSpan.FromMinutes(1));
        await AdvanceAsync(TimeSpan.FromMinutes(15));

        Assert.Equal(15 * 60, ReadOverdue());
        Assert.DoesNotContain(_services.GetFakeLogCollector().GetSnapshot(), entry => entry.Level > LogLevel.Debug);
    }

    [Fact]
    public async Task A_job_runs_when_it_is_woken_and_only_a_run_with_work_has_a_span()
    {
        ConcurrentQueue<Activity> spans = [];
        using var listener = new ActivityListener
        {
            ShouldListenTo = source => source.Name == "ProductPlatform.Jobs",
            Sample = (ref _) => ActivitySamplingResult.AllData,
            ActivityStopped = spans.Enqueue,
        };
        ActivitySource.AddActivityListener(listener);

        await AdvanceAsync(TimeSpan.FromMinutes(1));
        _job.Work = () => 3;
        _job.Wake();
        await WaitForPauseAsync(3);

        Assert.Equal(3, Assert.Single(spans, span => span.DisplayName == $"job {_name}").GetTagItem("job.items"));
    }

    private double ReadOverdue()
    {
        using var overdue = new MetricCollector<double>(
            _services.GetRequiredService<IMeterFactory>(),
            "ProductPlatform.Jobs",
            "jobs.overdue"
        );
        overdue.RecordObservableInstruments();
        return overdue.LastMeasurement!.Value;
    }

    private Task AdvanceAsync(TimeSpan time)
    {
        var next = _time.Timers + 1;
        _time.Advance(time);
        return WaitForPauseAsync(next);
    }

    private Task WaitForPauseAsync(int number) =>
        Eventually.IsTrueAsync(() => Task.FromResult(_time.Timers >= number), $"pause {number} begins");

    private sealed class Job(IServiceProvider services, string name)
        : PeriodicJob(services, name, firstRun: TimeSpan.FromMinutes(1), interval: TimeSpan.FromHours(6))
    {
        internal Func<int> Work { get; set; } = () => 0;

        internal int Runs { get; private set; }

        protected override Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
        {
            Runs++;
            return Task.FromResult(Work());
        }
    }

    /// <summary>Shows when the job waits, so that the test doesn't move the clock before.</summary>
    private sealed class CountingClock : FakeTimeProvider
    {
        private int _timers;

        internal int Timers => Volatile.Read(ref _timers);

        public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
        {
            var timer = base.CreateTimer(callback, state, dueTime, period);
            Interlocked.Increment(ref _timers);
            return timer;
        }
    }
}
