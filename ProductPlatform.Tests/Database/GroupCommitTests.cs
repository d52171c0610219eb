using Dapper;
using Microsoft.Extensions.Time.Testing;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Tests.Database;

/// <summary>Tests that callers that share a commit don't affect each other.</summary>
public sealed class GroupCommitTests
{
    private readonly List<IReadOnlyList<string>> _commits = [];
    private readonly TaskCompletionSource _firstCanComplete = new();
    private readonly TaskCompletionSource _firstStarted = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly FakeTimeProvider _time = new();
    private readonly GroupCommit<string, int> _group;

    public GroupCommitTests() => _group = new GroupCommit<string, int>(CommitAsync, maxItems: 3, _time);

    [Fact]
    public async Task Items_that_arrive_during_a_commit_form_the_next_one()
    {
        var first = await BeginAsync("a");
        var others = new[] { "bb", "ccc", "dddd", "eeeee" }.Select(WriteAsync).ToList();
        _firstCanComplete.SetResult();

        var lengths = await Task.WhenAll([first, .. others]);
        Assert.Equal([1, 2, 3, 4, 5], lengths);
        Assert.Equal(
            [
                ["a"],
                ["bb", "ccc", "dddd"],
                ["eeeee"],
            ],
            _commits
        );
    }

    [Fact]
    public async Task A_commit_waits_until_it_has_as_many_items_as_the_last_one()
    {
        // The clock never advances, so the time for gathering doesn't end.
        var group = new GroupCommit<string, int>(CommitAsync, maxItems: 100, _time) { GatherTime = TimeSpan.FromSeconds(1) };
        var single = group.SubmitAsync("a", default);
        await _firstStarted.Task;
        var several = Task.WhenAll(single, group.SubmitAsync("b", default), group.SubmitAsync("c", default));
        _firstCanComplete.SetResult();
        await several;

        await Task.WhenAll(Enumerable.Range(0, 2).Select(number => Task.Run(() => group.SubmitAsync($"{number}", default))));

        Assert.Equal([1, 2, 2], _commits.Select(commit => commit.Count));
    }

    [Fact]
    public async Task A_slow_commit_does_not_block_the_next_one()
    {
        var slow = await BeginAsync("a");
        var next = WriteAsync("bb");
        while (!next.IsCompleted)
        {
            _time.Advance(TimeSpan.FromMilliseconds(100));
            await Task.Yield();
        }

        Assert.Equal(2, await next);
        Assert.False(slow.IsCompleted);
        _firstCanComplete.SetResult();
        Assert.Equal(1, await slow);
    }

    [Fact]
    public async Task Only_the_invalid_item_of_a_commit_fails()
    {
        var first = await BeginAsync("a");
        var good = WriteAsync("bb");
        var bad = WriteAsync("bad");
        _firstCanComplete.SetResult();

        Assert.Equal((1, 2), (await first, await good));
        await Assert.ThrowsAsync<MySqlException>(() => bad);
        Assert.Equal(4, await WriteAsync("next"));
    }

    [Fact]
    public async Task After_a_lock_timeout_the_items_of_its_key_share_no_commit_with_others()
    {
        var group = new GroupCommit<string, int>(CommitAsync, maxItems: 100, _time) { GetKey = item => item[0] };
        await Assert.ThrowsAsync<MySqlException>(() => group.SubmitAsync("locked", default));
        var first = group.SubmitAsync("a", default);
        await _firstStarted.Task;

        var others = new[] { "b", "later", "c" }.Select(item => group.SubmitAsync(item, default)).ToList();
        _firstCanComplete.SetResult();
        await Task.WhenAll([first, .. others]);

        Assert.Equal(["a", "b c", "later", "locked"], _commits.Select(commit => string.Join(' ', commit)).Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("unavailable", typeof(TimeoutException))]
    [InlineData("unclassified", typeof(TaskCanceledException))]
    [InlineData("unknown", typeof(OutcomeUnknownException))]
    public async Task Items_are_not_written_again_unless_the_server_has_refused_them(string item, Type failure)
    {
        var first = await BeginAsync("a");
        var others = Enumerable.Range(0, 3).Select(_ => WriteAsync(item)).ToList();
        _firstCanComplete.SetResult();

        await first;
        foreach (var other in others)
            await Assert.ThrowsAsync(failure, () => other);
        Assert.Equal(2, _commits.Count);
    }

    [Fact]
    public async Task An_item_that_is_canceled_before_its_commit_is_not_written()
    {
        var first = await BeginAsync("a");
        using var gone = new CancellationTokenSource();
        var abandoned = _group.SubmitAsync("abandoned", gone.Token);
        var next = WriteAsync("bb");
        await gone.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => abandoned);
        _firstCanComplete.SetResult();

        Assert.Equal((1, 2), (await first, await next));
        Assert.Equal(
            [
                ["a"],
                ["bb"],
            ],
            _commits
        );
    }

    [Fact]
    public async Task Items_are_rejected_if_thousands_are_waiting()
    {
        var first = await BeginAsync("a");
        var waiting = Enumerable.Range(0, 5_000).Select(_ => WriteAsync("bb")).ToList();

        await Assert.ThrowsAsync<DatabaseBusyException>(() => WriteAsync("ccc"));
        _firstCanComplete.SetResult();
        await Task.WhenAll([first, .. waiting]);
        Assert.Equal(3, await WriteAsync("ccc"));
    }

    private static async Task ExecuteAsync(string statement)
    {
        await using var connection = new MySqlConnection((await ServerPair.SharedAsync()).MySqlConnectionString);
        await connection.ExecuteAsync(statement);
    }

    private Task<int> WriteAsync(string item) => _group.SubmitAsync(item, CancellationToken.None);

    /// <summary>Starts the first commit and returns while it is running. The test decides when it completes.</summary>
    private async Task<Task<int>> BeginAsync(string item)
    {
        var first = WriteAsync(item);
        await _firstStarted.Task;
        return first;
    }

    private async Task<IReadOnlyList<int>> CommitAsync(IReadOnlyList<string> items, CancellationToken cancellationToken)
    {
        lock (_commits)
            _commits.Add(items);
        if (items.Contains("locked"))
            await ExecuteAsync("SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = 1205");
        if (_firstStarted.TrySetResult())
            await _firstCanComplete.Task;
        if (items.Contains("unavailable"))
            throw new TimeoutException();
        if (items.Contains("unclassified"))
            throw new TaskCanceledException();
        if (items.Contains("unknown"))
            throw new OutcomeUnknownException(new EndOfStreamException());
        if (items.Contains("bad"))
            await ExecuteAsync("SELECT CAST(0 AS UNSIGNED) - 1");

        return [.. items.Select(item => item.Length)];
    }
}
