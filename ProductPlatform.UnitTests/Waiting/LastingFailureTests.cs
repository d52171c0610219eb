using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.UnitTests.Waiting;

public sealed class LastingFailureTests
{
    [Theory]
    [InlineData(1, false, 12)]
    [InlineData(2, false, 24)]
    [InlineData(100_000, false, 120)]
    [InlineData(1, true, 120)]
    public void An_hour_of_ten_failures_a_second_is_logged_at_once_and_now_and_then(int reasons, bool succeedsBetween, int mostWarnings)
    {
        var time = new FakeTimeProvider();
        var failure = new LastingFailure(time);
        List<int> warned = [];
        for (var attempt = 0; attempt < 36_000; attempt++)
        {
            if (failure.Add($"reason {attempt % reasons}") == LogLevel.Warning)
                warned.Add(attempt);
            if (succeedsBetween)
                failure.End();
            time.Advance(TimeSpan.FromMilliseconds(100));
        }

        Assert.Equal(0, warned[0]);
        Assert.InRange(warned.Count, 12, mostWarnings);
    }

    [Fact]
    public void A_failure_that_keeps_returning_is_not_reported_as_ended_before_a_silence()
    {
        var failure = new LastingFailure(new FakeTimeProvider());
        var hasEnded = false;
        for (var attempt = 0; attempt < 100; attempt++)
        {
            var level = failure.Add("refused");
            Assert.False(hasEnded && level != LogLevel.Warning);
            hasEnded = failure.End();
        }
    }

    [Fact]
    public void The_end_is_reported_once_and_the_next_failure_is_new()
    {
        var failure = new LastingFailure(new FakeTimeProvider());
        Assert.False(failure.End());
        failure.Add("locked");

        Assert.True(failure.End());
        Assert.False(failure.End());
        Assert.Equal(LogLevel.Warning, failure.Add("locked"));
    }
}
