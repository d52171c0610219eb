using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Web;

namespace ProductPlatform.UnitTests.Http;

public sealed class AbandonedReadTests
{
    [Theory]
    [InlineData("GET", 999, false)]
    [InlineData("HEAD", 999, false)]
    [InlineData("GET", 1000, true)]
    [InlineData("POST", 0, true)]
    public async Task A_read_has_a_second_to_finish_after_its_client_has_left(string method, int milliseconds, bool isCancelled)
    {
        var time = new FakeTimeProvider();
        using var connection = new CancellationTokenSource();
        var context = new DefaultHttpContext { RequestAborted = connection.Token };
        context.Request.Method = method;
        bool? wasCancelled = null;

        await AbandonedReads.DelayCancellationAsync(
            context,
            async inner =>
            {
                time.Advance(TimeSpan.FromMinutes(1));
                await connection.CancelAsync();
                time.Advance(TimeSpan.FromMilliseconds(milliseconds));
                wasCancelled = inner.RequestAborted.IsCancellationRequested;
            },
            time
        );

        Assert.Equal(isCancelled, wasCancelled);
        Assert.True(context.RequestAborted.IsCancellationRequested);
    }
}
