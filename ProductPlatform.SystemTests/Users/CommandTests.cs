using CliWrap.Buffered;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.SystemTests.Users;

/// <summary>Tests the commands that create and reset accounts.</summary>
public sealed class CommandTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>
{
    [Fact]
    public async Task A_superuser_created_without_prompts_can_sign_in()
    {
        var name = DashboardFixture.NewName("chief");
        var made = await RunAsync(
            "create-superuser --no-input",
            "",
            ("Admin__Username", name),
            ("Admin__Email", $"{name}@example.org"),
            ("Admin__Password", "Quite-another-1-word")
        );
        Assert.Equal(0, made.ExitCode);
        using var visitor = dashboard.NewVisitor();
        Assert.Equal("/admin", await visitor.SignInAsync(name, "Quite-another-1-word"));
        Assert.Equal(200, await visitor.StatusAsync("/admin/groups"));
    }

    [Fact]
    public async Task A_superuser_can_be_created_with_prompts()
    {
        var name = DashboardFixture.NewName("chief");
        var made = await RunAsync("create-superuser", $"{name}\n{name}@example.org\nQuite-another-1-word\nQuite-another-1-word\n");
        Assert.Equal(0, made.ExitCode);
        Assert.True(await dashboard.QueryAsync(db => db.Users.AnyAsync(user => user.UserName == name && user.IsSuperuser && user.IsStaff)));
        var logged = await dashboard.QueryAsync(db => db.AuditLog.SingleAsync(entry => entry.Subject == $"user {name}"));
        Assert.Equal($$"""{"code":"user","arguments":["{{name}}"]}""", logged.CodedSubject);
        Assert.Equal("""{"code":"superuser","arguments":[]}""", logged.CodedDetails);
    }

    [Fact]
    public async Task The_audit_log_contains_the_operator_who_created_an_account()
    {
        var name = DashboardFixture.NewName("chief");
        await RunAsync(
            "create-superuser --no-input",
            "",
            ("Admin__Username", name),
            ("Admin__Email", $"{name}@example.org"),
            ("Admin__Password", "Quite-another-1-word")
        );

        Assert.Equal(
            $"command line: {Environment.UserName}",
            await dashboard.QueryAsync(db =>
                db.AuditLog.Where(entry => entry.Subject == $"user {name}").Select(entry => entry.Actor).SingleAsync()
            )
        );
    }

    [Fact]
    public async Task A_common_password_is_rejected()
    {
        var name = DashboardFixture.NewName("chief");
        var made = await RunAsync(
            "create-superuser --no-input",
            "",
            ("Admin__Username", name),
            ("Admin__Email", $"{name}@example.org"),
            ("Admin__Password", "password")
        );
        Assert.NotEqual(0, made.ExitCode);
        Assert.Contains("This password is too common.", made.StandardError, StringComparison.Ordinal);
        Assert.False(await dashboard.QueryAsync(db => db.Users.AnyAsync(user => user.UserName == name)));
    }

    [Fact]
    public async Task Changing_a_password_ends_the_sessions()
    {
        using var visitor = await dashboard.VisitAsync();
        var changed = await RunAsync(
            $"change-password {visitor.User!.UserName} --no-input",
            "",
            ("Admin__Password", "Quite-another-1-word")
        );
        Assert.Equal(0, changed.ExitCode);
        Assert.Equal(302, await visitor.StatusAsync("/admin"));
        Assert.Equal("/admin", await visitor.SignInAsync(visitor.User.UserName!, "Quite-another-1-word"));
    }

    [Theory]
    [InlineData("Development", true)]
    [InlineData("Production", false)]
    public async Task The_migration_creates_the_first_superuser_only_in_Development(string environment, bool expected)
    {
        var empty = new DashboardFixture();
        await empty.InitializeAsync();
        await empty.QueryAsync(db => db.Users.ExecuteDeleteAsync());
        var migrated = await RunAsync(
            "migrate",
            "",
            empty.Database,
            ("DOTNET_ENVIRONMENT", environment),
            ("Admin__Password", "generated-0001-words")
        );
        Assert.Equal(0, migrated.ExitCode);
        Assert.Equal(expected, await empty.QueryAsync(db => db.Users.AnyAsync(user => user.UserName == "admin" && user.IsSuperuser)));
        Assert.DoesNotContain("generated-0001-words", migrated.StandardOutput + migrated.StandardError, StringComparison.Ordinal);
        await empty.DisposeAsync();
    }

    [Fact]
    public async Task A_database_of_another_version_is_not_changed_and_reported_in_one_line()
    {
        var other = new DashboardFixture();
        await other.InitializeAsync();
        await other.QueryAsync(db =>
            db.Database.ExecuteSqlAsync(
                $"INSERT INTO __EFMigrationsHistory (MigrationId, ProductVersion) VALUES ('20990101000000_Later', '9.0.0')"
            )
        );

        var migrated = await RunAsync("migrate", "", other.Database);

        Assert.Equal(1, migrated.ExitCode);
        var line = Assert.Single(migrated.StandardError.Split('\n', StringSplitOptions.RemoveEmptyEntries));
        Assert.Contains("with migrations that this version does not have (20990101000000_Later)", line, StringComparison.Ordinal);
        await other.DisposeAsync();
    }

    [Fact]
    public async Task The_migration_applies_a_changed_password_of_the_user_admin()
    {
        var empty = new DashboardFixture();
        await empty.InitializeAsync();
        await empty.QueryAsync(db => db.Users.ExecuteDeleteAsync());
        async Task<string> MigrateAsync(string password)
        {
            var migrated = await RunAsync("migrate", "", empty.Database, ("Admin__Password", password));
            Assert.Equal(0, migrated.ExitCode);
            return migrated.StandardOutput + migrated.StandardError;
        }

        await MigrateAsync("generated-0001-words");
        using var visitor = empty.NewVisitor();
        Assert.Equal("/admin", await visitor.SignInAsync("admin", "generated-0001-words"));
        Assert.DoesNotContain("admin-password", await MigrateAsync("generated-0001-words"), StringComparison.Ordinal);
        Assert.Equal(200, await visitor.StatusAsync("/admin"));

        Assert.Contains(
            "The password of user 'admin' was changed to the value of admin-password",
            await MigrateAsync("generated-0002-words"),
            StringComparison.Ordinal
        );
        Assert.Equal(302, await visitor.StatusAsync("/admin"));
        Assert.Null(await empty.NewVisitor().SignInAsync("admin", "generated-0001-words"));
        Assert.Equal("/admin", await empty.NewVisitor().SignInAsync("admin", "generated-0002-words"));

        // A password that the user has changed stays as long as the setting doesn't change.
        using var person = empty.NewVisitor();
        await person.SignInAsync("admin", "generated-0002-words");
        Assert.Contains(">Choose a password<", await person.ReadAsync("/admin"), StringComparison.Ordinal);
        // Users don't know the generated password.
        Assert.DoesNotContain("Current password", await person.ReadAsync("/admin/password"), StringComparison.Ordinal);
        await person.PostStatusAsync("/admin/password", ("password", "chosen-by-a-person-1"), ("again", "chosen-by-a-person-1"));
        Assert.DoesNotContain(">Choose a password<", await person.ReadAsync("/admin"), StringComparison.Ordinal);
        Assert.Contains("Current password", await person.ReadAsync("/admin/password"), StringComparison.Ordinal);
        Assert.DoesNotContain("admin-password", await MigrateAsync("generated-0002-words"), StringComparison.Ordinal);
        Assert.Equal("/admin", await empty.NewVisitor().SignInAsync("admin", "chosen-by-a-person-1"));
        await MigrateAsync("generated-0003-words");
        Assert.Equal("/admin", await empty.NewVisitor().SignInAsync("admin", "generated-0003-words"));
        await empty.DisposeAsync();
    }

    [Theory]
    [InlineData("Development", "'admin' is not an active superuser")]
    [InlineData("Production", "ignored outside Development")]
    public async Task A_password_that_is_not_applied_is_reported(string environment, string expected)
    {
        var migrated = await RunAsync("migrate", "", ("DOTNET_ENVIRONMENT", environment), ("Admin__Password", "generated-0001-words"));
        Assert.Equal(0, migrated.ExitCode);
        Assert.Contains(expected, migrated.StandardOutput + migrated.StandardError, StringComparison.Ordinal);
    }

    private Task<BufferedCommandResult> RunAsync(string arguments, string input, params (string Key, string Value)[] environment) =>
        RunAsync(arguments, input, dashboard.Database, environment);

    private static Task<BufferedCommandResult> RunAsync(
        string arguments,
        string input,
        string database,
        params (string Key, string Value)[] environment
    )
    {
        var variables = new Dictionary<string, string?>
        {
            ["ConnectionStrings__admindb"] = database,
            ["DOTNET_ENVIRONMENT"] = "Development",
            ["SECRET_NAME"] = "",
        };
        foreach (var (key, value) in environment)
            variables[key] = value;
        return OperatorProcess.RunAsync("Admin.Worker", arguments.Split(' '), variables, input);
    }
}
