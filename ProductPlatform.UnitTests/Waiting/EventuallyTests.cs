using ProductPlatform.TestEnvironment;

namespace ProductPlatform.UnitTests.Waiting;

/// <summary>Many tests use a wait as their only assertion.</summary>
public sealed class EventuallyTests
{
    [Fact]
    public async Task A_wait_returns_the_first_expected_value()
    {
        var count = 0;

        Assert.Equal(3, await Eventually.GetAsync(() => Task.FromResult(++count), value => value > 2));
    }

    [Fact]
    public async Task A_wait_that_times_out_fails_with_its_condition_and_its_last_value()
    {
        var failure = await Assert.ThrowsAsync<TimeoutException>(() =>
            Eventually.GetAsync(() => Task.FromResult(7), likes => likes == 8, TimeSpan.Zero)
        );

        Assert.Equal("Timeout while waiting for the condition: likes => likes == 8\nLast value: 7", failure.Message);
    }

    [Fact]
    public async Task A_timeout_shows_what_the_program_printed_during_the_wait()
    {
        var output = "Starting MySQL";
        var ready = new TaskCompletionSource();
        var wait = ready.Task.WithOutputOnTimeoutAsync(() => output);

        output += "\nWaiting for RabbitMQ";
        ready.SetException(new TimeoutException("The platform is late."));

        var failure = await Assert.ThrowsAsync<TimeoutException>(() => wait);
        Assert.Equal("The platform is late.\nOutput:\nStarting MySQL\nWaiting for RabbitMQ", failure.Message);
    }

    [Fact]
    public async Task The_last_value_is_readable()
    {
        Assert.Equal("null", await DescribeAsync(null));
        Assert.Equal("\"<h1>Größe</h1>\"", await DescribeAsync("<h1>Größe</h1>"));
        Assert.Equal("""[{"Title":"Mug","Day":"Monday"}]""", await DescribeAsync(new[] { new { Title = "Mug", Day = DayOfWeek.Monday } }));
        Assert.Equal("""{"Item1":1,"Item2":[2,3]}""", await DescribeAsync((1, Enumerable.Range(2, 2))));
        Assert.Equal("\"IOException: closed\"", await DescribeAsync(new IOException("closed")));
        Assert.Equal("System.String", await DescribeAsync(typeof(string)));
        Assert.EndsWith("xx… (10002 characters)", await DescribeAsync(new string('x', 10_000)), StringComparison.Ordinal);
    }

    private static async Task<string> DescribeAsync(object? value)
    {
        var failure = await Assert.ThrowsAsync<TimeoutException>(() =>
            Eventually.GetAsync(() => Task.FromResult(value), _ => false, TimeSpan.Zero)
        );
        return failure.Message.Split("Last value: ")[1];
    }
}
