using System.Net;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.FlaskApi;

/// <summary>Tests likes while Admin is slow, broken or unavailable. Each test has a separate Admin stub and Main.Api.</summary>
public sealed class AdminOutageTests(MainApiFixture main) : IAsyncLifetime, IClassFixture<MainApiFixture>
{
    private static readonly (string, string)[] NoBreaker = [("AdminUsers:Resilience:CircuitBreaker:MinimumThroughput", "10000")];
    private static readonly (string, string)[] LongTimeouts =
    [
        ("AdminUsers:Resilience:AttemptTimeout:Timeout", "00:01:00"),
        ("AdminUsers:Resilience:TotalRequestTimeout:Timeout", "00:05:00"),
        ("AdminUsers:Resilience:CircuitBreaker:SamplingDuration", "01:00:00"),
    ];

    private readonly AdminStub _admin = new();

    public Task InitializeAsync() => _admin.StartAsync();

    public static TheoryData<int, string> Garbage =>
        new()
        {
            { 404, """{"error":"No users available"}""" },
            { 500, """{"id":1}""" },
            { 302, """{"id":1}""" },
            { 204, "" },
            { 200, "" },
            { 200, "{" },
            { 200, "[1]" },
            { 200, "1" },
            { 200, "null" },
            { 200, "{}" },
            { 200, """{"Id":1}""" },
            { 200, """{"id":"1"}""" },
            { 200, """{"id":null}""" },
            { 200, """{"id":0}""" },
            { 200, """{"id":-1}""" },
            { 200, """{"id":1.5}""" },
            { 200, """{"id":2147483648}""" },
            { 200, """{"id":1}{"id":2}""" },
            { 200, "<html>" },
            { 200, $$"""{"x":"{{new string('x', 100_000)}}","id":1}""" },
        };

    [Fact]
    public async Task Without_a_user_in_the_response_the_client_is_asked_to_retry()
    {
        await using var app = main.Start(
            _admin,
            [.. NoBreaker, ("AdminUsers:Resilience:Retry:Delay", "00:00:00.001"), ("AdminUsers:RetryAfter", "00:00:07")]
        );
        using var http = app.NewClient();
        var path = await PathAsync();
        foreach (var (status, body) in Garbage.Select(row => ((int)row[0], (string)row[1])))
        {
            _admin.Answer = AdminStub.Text((HttpStatusCode)status, body);

            using var response = await Answer.SendAsync(http, "POST", path);

            Assert.Equal((body, Problem.NoUser), (body, await Answer.FromAsync(response)));
            Assert.Equal("7", response.Headers.RetryAfter?.ToString());
        }
    }

    [Fact]
    public async Task A_request_to_a_slow_Admin_times_out()
    {
        await using var app = main.Start(
            _admin,
            [
                .. NoBreaker,
                ("AdminUsers:Resilience:AttemptTimeout:Timeout", "00:00:00.300"),
                ("AdminUsers:Resilience:TotalRequestTimeout:Timeout", "00:00:01"),
            ]
        );
        using var http = app.NewClient();
        var path = await PathAsync();
        _admin.Answer = context => Task.Delay(Timeout.Infinite, context.RequestAborted);

        // Admin never answers, so only a timeout can end the request.
        Assert.Equal(Problem.NoUser, await Answer.GetAsync(http, "POST", path));
    }

    [Fact]
    public async Task Likes_above_the_limit_for_a_slow_Admin_get_503_at_once()
    {
        await using var app = main.Start(_admin, [.. NoBreaker, ("AdminUsers:MaxWaiting", "1"), .. LongTimeouts]);
        using var http = app.NewClient();
        var path = await PathAsync();
        var released = new TaskCompletionSource();
        _admin.Answer = async context =>
        {
            await released.Task;
            await AdminStub.User(1)(context);
        };

        var held = Answer.GetAsync(http, "POST", path);
        await Eventually.GetAsync(() => Task.FromResult(_admin.RequestCount), asked => asked == 1);
        using var refused = await Answer.SendAsync(http, "POST", path);
        Assert.Equal(Problem.NoUser, await Answer.FromAsync(refused));
        Assert.NotNull(refused.Headers.RetryAfter);
        Assert.Equal(200, (await Answer.GetAsync(http, "GET", "/flask/api/products")).Status);
        Assert.Equal(1, _admin.RequestCount);

        released.SetResult();
        Assert.Equal(200, (await held).Status);
    }

    [Fact]
    public async Task A_transient_error_is_retried()
    {
        await using var app = main.Start(_admin, [.. NoBreaker, .. LongTimeouts]);
        using var http = app.NewClient();
        var path = await PathAsync();
        var failures = 1;
        _admin.Answer = context =>
            Interlocked.Decrement(ref failures) >= 0
                ? AdminStub.Text(HttpStatusCode.ServiceUnavailable, "")(context)
                : AdminStub.User(1)(context);

        Assert.Equal(200, (await Answer.GetAsync(http, "POST", path)).Status);
    }

    [Fact]
    public async Task A_like_waits_for_an_Admin_that_has_just_started()
    {
        // The test allows more attempts than the default, because a busy machine can delay any.
        await using var app = main.Start(
            _admin,
            [
                .. NoBreaker,
                ("AdminUsers:Resilience:Retry:MaxRetryAttempts", "10"),
                ("AdminUsers:Resilience:TotalRequestTimeout:Timeout", "00:05:00"),
            ]
        );
        using var http = app.NewClient();
        var path = await PathAsync();
        var slow = 2;
        _admin.Answer = async context =>
        {
            if (Interlocked.Decrement(ref slow) >= 0)
                await Task.Delay(Timeout.Infinite, context.RequestAborted);
            await AdminStub.User(1)(context);
        };

        Assert.Equal(200, (await Answer.GetAsync(http, "POST", path)).Status);
    }

    [Fact]
    public async Task The_late_answer_to_the_first_attempt_is_used_and_the_other_attempts_end()
    {
        await using var app = main.Start(
            _admin,
            [
                .. NoBreaker,
                ("AdminUsers:Resilience:AttemptTimeout:Timeout", "00:00:00.050"),
                ("AdminUsers:Resilience:TotalRequestTimeout:Timeout", "00:01:00"),
            ]
        );
        using var http = app.NewClient();
        var path = await PathAsync();
        var released = new TaskCompletionSource();
        var (begun, ended) = (0, 0);
        _admin.Answer = async context =>
        {
            if (Interlocked.Increment(ref begun) == 1)
            {
                await released.Task;
                await AdminStub.User(1)(context);
                return;
            }

            await Task.Delay(Timeout.Infinite, context.RequestAborted).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            Interlocked.Increment(ref ended);
        };

        var like = Answer.GetAsync(http, "POST", path);
        await Eventually.GetAsync(() => Task.FromResult(Volatile.Read(ref begun)), count => count == 3);
        released.SetResult();

        Assert.Equal(200, (await like).Status);
        await Eventually.GetAsync(() => Task.FromResult(Volatile.Read(ref ended)), count => count == 2);
    }

    [Fact]
    public async Task Main_reconnects_after_a_restart_of_Admin()
    {
        await using var app = main.Start(_admin, [.. NoBreaker, ("AdminUsers:Resilience:Retry:Delay", "00:00:00.010")]);
        using var http = app.NewClient();

        await _admin.StopAsync();
        Assert.Equal(Problem.NoUser, await Answer.GetAsync(http, "POST", await PathAsync()));
        Assert.Equal(200, (await Answer.GetAsync(http, "GET", "/flask/api/products")).Status);

        await _admin.StartAsync();
        var path = await PathAsync();
        await Eventually.GetAsync(() => Answer.GetAsync(http, "POST", path), answer => answer.Status == 200);
    }

    [Fact]
    public async Task While_Admin_fails_the_circuit_breaker_opens_and_closes_again()
    {
        await using var longBreak = Start(breakDuration: "01:00:00");
        await using var shortBreak = Start(breakDuration: "00:00:01");
        using var open = longBreak.NewClient();
        using var closing = shortBreak.NewClient();
        var path = await PathAsync();
        _admin.Answer = AdminStub.Text(HttpStatusCode.InternalServerError, "");

        // Four likes with their retries are twelve requests, which is enough to open the circuit breaker.
        for (var i = 0; i < 4; i++)
        {
            Assert.Equal(Problem.NoUser, await Answer.GetAsync(open, "POST", path));
            Assert.Equal(Problem.NoUser, await Answer.GetAsync(closing, "POST", path));
        }

        _admin.Answer = AdminStub.User(1);
        var asked = _admin.RequestCount;
        Assert.Equal(Problem.NoUser, await Answer.GetAsync(open, "POST", path));
        Assert.Equal(asked, _admin.RequestCount);
        await Eventually.GetAsync(() => Answer.GetAsync(closing, "POST", path), answer => answer.Status == 200);

        MainApp Start(string breakDuration) =>
            main.Start(
                _admin,
                [
                    .. LongTimeouts,
                    ("AdminUsers:Resilience:Retry:Delay", "00:00:00.001"),
                    ("AdminUsers:Resilience:CircuitBreaker:MinimumThroughput", "4"),
                    ("AdminUsers:Resilience:CircuitBreaker:BreakDuration", breakDuration),
                ]
            );
    }

    [Fact]
    public async Task With_one_of_two_Admin_processes_unavailable_all_likes_succeed()
    {
        var gone = new AdminStub();
        await gone.StartAsync();
        await gone.StopAsync();
        await using var app = main.Start(
            _admin,
            [
                .. LongTimeouts,
                ("services:admin-api:http:1", gone.Address.ToString()),
                ("AdminUsers:Resilience:Retry:Delay", "00:00:00.001"),
                ("AdminUsers:Resilience:CircuitBreaker:MinimumThroughput", "4"),
            ]
        );
        using var http = app.NewClient();
        for (var i = 0; i < 20; i++)
            Assert.Equal(200, (await Answer.GetAsync(http, "POST", await PathAsync())).Status);
    }

    public Task DisposeAsync() => _admin.StopAsync();

    private async Task<string> PathAsync() => $"/flask/api/products/{await main.AddProductAsync()}/like";
}
