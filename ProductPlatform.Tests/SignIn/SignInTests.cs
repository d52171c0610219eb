using System.Net;
using Admin.Data.Users;
using Microsoft.AspNetCore.Identity;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.SignIn;

public sealed class SignInTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    private const string Refusal = "Wrong user name or password.";

    [Fact]
    public async Task An_active_user_can_sign_in()
    {
        using var visitor = await dashboard.VisitAsync();
        Assert.Equal(200, await visitor.StatusAsync("/admin"));
    }

    public static TheoryData<string> Refused =>
        ["wrong password", "no password", "nobody", "not staff", "not active", "without a password", "empty"];

    [Theory]
    [MemberData(nameof(Refused))]
    public async Task All_rejected_sign_ins_have_the_same_response(string why)
    {
        var user = await dashboard.AddUserAsync(user =>
        {
            user.IsStaff = why != "not staff";
            user.IsActive = why != "not active";
            user.PasswordHash = why == "without a password" ? "!" : null;
        });
        var name = why switch
        {
            "nobody" => "nobody-of-that-name",
            "empty" => "",
            _ => user.UserName!,
        };
        var password = why switch
        {
            "wrong password" => "wrong",
            "no password" => "",
            _ => TestPassword.Text,
        };
        using var visitor = dashboard.NewVisitor();
        using var response = await visitor.PostAsync("/admin/login", ("username", name), ("password", password));

        Assert.Equal(HttpStatusCode.OK, response.StatusCode);
        Assert.Contains(Refusal, WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync()), StringComparison.Ordinal);
        Assert.Equal(302, await visitor.StatusAsync("/admin"));
    }

    [Fact]
    public async Task After_five_failures_the_correct_password_is_rejected_with_the_same_message()
    {
        var user = await dashboard.AddUserAsync();
        using var visitor = dashboard.NewVisitor();
        for (var i = 0; i < 5; i++)
            Assert.Null(await visitor.SignInAsync(user.UserName!, "wrong"));

        using var response = await visitor.PostAsync("/admin/login", ("username", user.UserName!), ("password", TestPassword.Text));
        Assert.Contains(Refusal, WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync()), StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_successful_sign_in_resets_the_number_of_failures()
    {
        var user = await dashboard.AddUserAsync();
        for (var round = 0; round < 2; round++)
        {
            using var visitor = dashboard.NewVisitor();
            for (var i = 0; i < 4; i++)
                Assert.Null(await visitor.SignInAsync(user.UserName!, "wrong"));
            Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));
        }
    }

    [Fact]
    public async Task Concurrent_guesses_are_limited_to_five()
    {
        var user = await dashboard.AddUserAsync();
        using var visitor = dashboard.NewVisitor();
        // Concurrent requests for the first token would replace each other's antiforgery cookie.
        var token = await visitor.TokenAsync();

        await Task.WhenAll(Enumerable.Range(0, 12).Select(_ => GuessAsync()));

        var verified = await dashboard.QueryAsync(db =>
            db.AuditLog.CountAsync(entry => entry.Actor == user.UserName && entry.Details == "wrong password")
        );
        Assert.InRange(verified, 0, 5);

        async Task GuessAsync()
        {
            using var response = await visitor.PostWithoutTokenAsync(
                "/admin/login",
                ("username", user.UserName!),
                ("password", "wrong"),
                ("__RequestVerificationToken", token)
            );
            Assert.Contains(Refusal, WebUtility.HtmlDecode(await response.Content.ReadAsStringAsync()), StringComparison.Ordinal);
        }
    }

    [Fact]
    public async Task One_locked_account_does_not_lock_another()
    {
        var (locked, other) = (await dashboard.AddUserAsync(), await dashboard.AddUserAsync());
        using var visitor = dashboard.NewVisitor();
        for (var i = 0; i < 6; i++)
            await visitor.SignInAsync(locked.UserName!, "wrong");
        Assert.Equal("/admin", await visitor.SignInAsync(other.UserName!, TestPassword.Text));
    }

    [Fact]
    public async Task A_Django_hash_is_replaced_by_a_stronger_one_at_the_first_sign_in()
    {
        // django.contrib.auth.hashers: make_password("old secret words", salt="seasalt", iterations 1000).
        var derived = System.Security.Cryptography.Rfc2898DeriveBytes.Pbkdf2(
            "old secret words",
            "seasalt"u8,
            1000,
            System.Security.Cryptography.HashAlgorithmName.SHA256,
            32
        );
        var user = await dashboard.AddUserAsync(user =>
            user.PasswordHash = $"pbkdf2_sha256$1000$seasalt${Convert.ToBase64String(derived)}"
        );
        using var visitor = dashboard.NewVisitor();

        Assert.Null(await visitor.SignInAsync(user.UserName!, "other words"));
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, "old secret words"));
        Assert.Equal(200, await visitor.StatusAsync("/admin"));
        var hash = Convert.FromBase64String((await dashboard.ReadAsync(user.Id)).PasswordHash!);
        Assert.Equal((1, 2, TestPassword.Hashing.IterationCount), (hash[0], ReadNumber(hash, 1), ReadNumber(hash, 5)));
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, "old secret words"));
    }

    [Theory]
    [InlineData("gr\u00fcne Wolken im M\u00e4rz", "gru\u0308ne Wolken im Ma\u0308rz")]
    [InlineData("gru\u0308ne Wolken im Ma\u0308rz", "gr\u00fcne Wolken im M\u00e4rz")]
    public async Task Passwords_with_accents_match_in_all_Unicode_normal_forms(string chosen, string typed)
    {
        var user = await dashboard.AddUserAsync();
        using var chief = await dashboard.VisitAsSuperuserAsync();
        Assert.Equal(302, await chief.PostStatusAsync($"/admin/users/{user.Id}/password", ("password", chosen), ("again", chosen)));
        // Django hashed the text exactly as it was typed.
        var imported = await dashboard.AddUserAsync(user => user.PasswordHash = new PasswordHasher<User>().HashPassword(user, chosen));
        using var visitor = dashboard.NewVisitor();

        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, typed));
        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, chosen));
        Assert.Equal("/admin", await visitor.SignInAsync(imported.UserName!, typed));
        Assert.Null(await visitor.SignInAsync(imported.UserName!, "grune Wolken im Marz"));
    }

    [Fact]
    public async Task Concurrent_first_sign_ins_of_an_imported_account_succeed()
    {
        var user = await dashboard.AddUserAsync(user =>
            user.PasswordHash = "pbkdf2_sha256$1500$seasalt2$UIKFlwvNNIL9oFbxit9uBe1PiNy7NfGHdj5c5vEkPIc="
        );
        var visitors = Enumerable.Range(0, 4).Select(_ => dashboard.NewVisitor()).ToList();

        var answers = await Task.WhenAll(visitors.Select(visitor => visitor.SignInAsync(user.UserName!, "lètmein")));

        Assert.All(answers, answer => Assert.Equal("/admin", answer));
        foreach (var visitor in visitors)
        {
            Assert.Equal(200, await visitor.StatusAsync("/admin"));
            visitor.Dispose();
        }
    }

    [Fact]
    public async Task With_too_many_concurrent_sign_ins_only_sign_in_returns_503()
    {
        var user = await dashboard.AddUserAsync();
        var hashing = dashboard.App.Services.GetRequiredService<PasswordHashing>();
        using var visitor = dashboard.NewVisitor();
        using var done = new ManualResetEventSlim();
        var started = 0;
        var running = Enumerable.Range(0, PasswordHashing.Processors).Select(_ => Task.Run(HashAsync)).ToList();
        try
        {
            // A sign-in that found a free place would wait until the end of the test, so the queue must be full first.
            await Eventually.IsTrueAsync(
                () => Task.FromResult(Volatile.Read(ref started) == PasswordHashing.Processors),
                "all processors are busy"
            );
            while (running.Count < PasswordHashing.Capacity)
                running.Add(HashAsync());

            using var busy = await visitor.PostAsync("/admin/login", ("username", user.UserName!), ("password", TestPassword.Text));

            Assert.Equal(HttpStatusCode.ServiceUnavailable, busy.StatusCode);
            Assert.Equal(5, busy.Headers.RetryAfter!.Delta!.Value.TotalSeconds);
            Assert.Contains("Wait a moment and try again.", await busy.Content.ReadAsStringAsync(), StringComparison.Ordinal);
            Assert.Equal(200, await visitor.StatusAsync("/admin/login"));
        }
        finally
        {
            done.Set();
            await Task.WhenAll(running);
        }

        Assert.Equal("/admin", await visitor.SignInAsync(user.UserName!, TestPassword.Text));

        Task<bool> HashAsync() =>
            hashing.RunAsync(
                () =>
                {
                    Interlocked.Increment(ref started);
                    return done.Wait(TimeSpan.FromMinutes(5));
                },
                CancellationToken.None
            );
    }

    private static int ReadNumber(byte[] bytes, int at) => System.Buffers.Binary.BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(at));

    [Fact]
    public async Task Every_password_check_takes_as_long_as_the_slowest_imported_hash()
    {
        var alone = new DashboardFixture();
        await alone.InitializeAsync();
        foreach (var iterations in (string[])["700", "1500", "99999999999999999999999", "x", ""])
        {
            await alone.AddUserAsync(user =>
                user.PasswordHash = $"pbkdf2_sha256${iterations}$salt$UIKFlwvNNIL9oFbxit9uBe1PiNy7NfGHdj5c5vEkPIc="
            );
        }

        await using (var scope = alone.App.Services.CreateAsyncScope())
        {
            Assert.Equal(
                1500,
                await scope.ServiceProvider.GetRequiredService<PasswordVerifier>().MaxImportedIterationsAsync(CancellationToken.None)
            );
        }

        await alone.DisposeAsync();
    }

    [Fact]
    public async Task Too_many_attempts_from_one_address_get_429_with_Retry_After()
    {
        await using var app = dashboard.Start(("RateLimits:SignInsPerMinute", "3"));
        using var visitor = app.NewVisitor();
        for (var i = 0; i < 3; i++)
            await visitor.SignInAsync(DashboardFixture.NewName("nobody"), "wrong");
        using var response = await visitor.PostAsync("/admin/login", ("username", "unknown-user"), ("password", "wrong"));
        Assert.Equal(429, (int)response.StatusCode);
        Assert.InRange(response.Headers.RetryAfter!.Delta!.Value.TotalSeconds, 1, 60);
        Assert.Equal(200, await visitor.StatusAsync("/admin/login"));
    }
}
