using Admin.Data;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that an installation of 1.4.0 is as safe as a new one after its migration.</summary>
[Trait("Category", "BothServers")]
public sealed class AccessMigrationTests
{
    private const string Release = "de9c23d";

    [Fact]
    public async Task Typed_names_that_no_account_has_are_removed()
    {
        await using var released = await MigrationScenario<AdminDbContext>.CreateAsync(Release);
        await released.ExecuteAsync(
            """
            INSERT INTO audit_log (at, kind, actor, address, subject, coded_subject, details) VALUES
            (NOW(), 'SignInRefused', 'Teapot-1', 'a', 'user Teapot-1', '{"code":"user","arguments":["Teapot-1"]}', 'no such account'),
            (NOW(), 'SignInRefused', 'Teapot-2', 'a', 'user Teapot-2', NULL, 'too many failures'),
            (NOW(), 'SignInRefused', 'Teapot-3', 'a', 'user Teapot-3', NULL, 'no link for a forgotten password: no such account'),
            (NOW(), 'SignInRefused', 'editor1', 'a', 'user editor1', NULL, 'too many failures'),
            (NOW(), 'SignInRefused', 'former', 'a', 'user former', NULL, 'wrong password');
            INSERT INTO sign_in_failures (account, address, at) VALUES ('TEAPOT-1', 'a', NOW()), ('EDITOR1', 'a', NOW());
            """
        );

        await released.MigrateAsync();

        Assert.Equal(
            ["unknown user", "unknown user", "unknown user", "editor1", "former"],
            await DatabaseImage.QueryAsync(released.Database, "SELECT actor FROM audit_log WHERE address = 'a' ORDER BY id")
        );
        Assert.Equal(
            ["EDITOR1"],
            await DatabaseImage.QueryAsync(released.Database, "SELECT account FROM sign_in_failures WHERE address = 'a'")
        );
        Assert.DoesNotContain(await DatabaseImage.ReadRowsAsync(released.Database), row =>
            row.Contains("Teapot-", StringComparison.OrdinalIgnoreCase)
        );
    }

    [Fact]
    public async Task Only_administrators_keep_the_shop_and_its_webhooks()
    {
        await using var released = await MigrationScenario<AdminDbContext>.CreateAsync(Release);
        await released.ExecuteAsync(
            """
            INSERT INTO `groups` (id, name) VALUES (101, 'Partners'), (102, 'Role keepers');
            INSERT INTO group_permissions VALUES (101, 'groups.change'), (101, 'users.change'), (102, 'groups.change');
            INSERT INTO users (id, name, email) VALUES (901, 'Partner', 'p@example.org'), (902, 'Role keeper', 'k@example.org');
            INSERT INTO user_permissions VALUES (901, 'groups.change'), (901, 'users.change'), (902, 'groups.change');
            """
        );

        await released.MigrateAsync();

        foreach (var permission in (string[])["shop.change", "webhooks.change"])
        {
            var holders = await DatabaseImage.QueryAsync(
                released.Database,
                $"""
                SELECT name FROM `groups` JOIN group_permissions ON group_id = id WHERE permission = '{permission}'
                UNION ALL SELECT name FROM users JOIN user_permissions ON user_id = id WHERE permission = '{permission}'
                """
            );
            Assert.Equal(["Administrator", "Partner", "Partners"], holders.Order(StringComparer.Ordinal));
        }
    }
}
