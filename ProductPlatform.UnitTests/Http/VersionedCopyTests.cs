using Microsoft.Extensions.Time.Testing;
using ProductPlatform.Testing;
using ProductPlatform.Web.Lists;

namespace ProductPlatform.UnitTests.Http;

public sealed class VersionedCopyTests
{
    private readonly TaskCompletionSource _mayFinish = new();
    private readonly VersionedCopy<int> _copy;
    private long _version = 1;
    private int _reads;

    public VersionedCopyTests() =>
        _copy = new VersionedCopy<int>(
            () => Task.FromResult(_version),
            async () =>
            {
                var version = _version;
                var read = ++_reads;
                await _mayFinish.Task;
                return (version, read);
            },
            TimeProvider.System
        );

    [Fact]
    public async Task The_last_value_stays_available_while_it_is_renewed()
    {
        var time = new FakeTimeProvider();
        var slow = new TaskCompletionSource<(long, string)>();
        Queue<Task<(long, string)>> reads = new([Task.FromResult((1L, "old")), slow.Task]);
        var copy = new VersionedCopy<string>(() => Task.FromResult(1L), reads.Dequeue, time);
        await copy.GetAsync();
        time.Advance(TimeSpan.FromSeconds(10));

        copy.RenewInBackground();

        Assert.Equal("old", copy.Last);
        slow.SetResult((2, "new"));
        await Eventually.GetAsync(() => Task.FromResult(copy.Last), value => value == "new");
    }

    [Fact]
    public async Task Concurrent_callers_share_a_read()
    {
        var values = Enumerable.Range(0, 10).Select(_ => _copy.GetAsync().AsTask()).ToList();
        _mayFinish.SetResult();
        Assert.All(await Task.WhenAll(values), value => Assert.Equal(1, value));
        Assert.Equal(1, _reads);
    }

    [Fact]
    public async Task A_caller_does_not_get_a_value_from_before_its_call()
    {
        var before = _copy.GetAsync().AsTask();
        await Eventually.IsTrueAsync(() => Task.FromResult(_reads == 1), "the first read has started");
        _version++;
        var after = _copy.GetAsync().AsTask();
        _mayFinish.SetResult();
        Assert.Equal(1, await before);
        Assert.Equal(2, await after);
    }
}
