using System.Globalization;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.SignIn;

/// <summary>Tests the settings for the end of a session.</summary>
public sealed class SessionTimeoutTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Theory]
    [InlineData("00:55:00", "01:55:00", 200)]
    [InlineData("01:01:00", "01:02:00", 302)]
    [InlineData("00:00:00", "02:01:00", 302)]
    public async Task The_session_timeouts_can_be_configured(string unused, string old, int expected)
    {
        await using var app = dashboard.Start(
            ("Sessions:IdleTimeout", "01:00:00"),
            ("Sessions:Lifetime", "02:00:00"),
            ("SignIn:FailuresPerAddress", "100000")
        );
        var user = await dashboard.AddUserAsync();
        using var visitor = app.NewVisitor(user);
        await visitor.SignInAsync(user.UserName!, TestPassword.Text);
        await AgeAsync(visitor, TimeSpan.Parse(unused, CultureInfo.InvariantCulture), TimeSpan.Parse(old, CultureInfo.InvariantCulture));
        Assert.Equal(expected, await visitor.StatusAsync("/admin"));
    }

    private Task<int> AgeAsync(Visitor visitor, TimeSpan unused, TimeSpan old)
    {
        var (seen, started) = (DateTime.UtcNow - unused, DateTime.UtcNow - old);
        return dashboard.QueryAsync(db =>
            db.Sessions.Where(session => session.UserId == visitor.User!.Id)
                .ExecuteUpdateAsync(set =>
                    set.SetProperty(session => session.LastSeenAt, seen).SetProperty(session => session.StartedAt, started)
                )
        );
    }
}
