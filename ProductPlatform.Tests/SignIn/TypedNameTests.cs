using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.SignIn;

public sealed class TypedNameTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_password_in_the_field_of_the_name_is_stored_nowhere()
    {
        const string password = "Blue-Teapot-4711";
        await using var app = dashboard.Start(
            ("Smtp:Host", "127.0.0.1"),
            ("Smtp:From", "shop@example.org"),
            ("Proxy:PublicAddress", "http://localhost"),
            ("SignIn:Failures", "1")
        );
        using var visitor = app.NewVisitor();

        await visitor.SignInAsync(password, "x");
        await visitor.SignInAsync(password, "x");
        await visitor.PostStatusAsync("/admin/forgotten", ("username", password));

        var reasons = await Eventually.GetAsync(
            () => dashboard.QueryAsync(db => db.AuditLog.OrderBy(entry => entry.Id).Select(entry => entry.Details).ToListAsync()),
            found => found.Count == 3
        );
        Assert.Equal(["no such account", "too many failures", "no link for a forgotten password: no such account"], reasons);
        Assert.DoesNotContain(await DatabaseImage.ReadRowsAsync(dashboard.Database), row =>
            row.Contains(password, StringComparison.OrdinalIgnoreCase)
        );
    }
}
