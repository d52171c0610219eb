using Admin.Data;
using AngleSharp.Html.Parser;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that the databases of each commit in <c>eng/releases.txt</c> open with all their data.</summary>
[Trait("Category", "BothServers")]
public sealed class ReleasedDataTests
{
    public static TheoryData<string> Commits => [.. ReleasedVersions.Commits];

    [Theory]
    [MemberData(nameof(Commits))]
    public Task The_migration_of_Admin_keeps_every_value(string commit) => AssertKeptAsync<AdminDbContext>(commit);

    [Theory]
    [MemberData(nameof(Commits))]
    public Task The_migration_of_Main_keeps_every_value(string commit) => AssertKeptAsync<MainDbContext>(commit);

    [Fact]
    public async Task A_password_and_a_saved_filter_work_after_the_migration()
    {
        await using var released = await MigrationScenario<AdminDbContext>.CreateAsync("0f278ec");
        await released.MigrateAsync();
        var servers = await ServerPair.SharedAsync();
        await using var app = AdminApp.Start(released.Database, await servers.CreateVirtualHostAsync());
        using var visitor = app.NewVisitor();
        var parser = new HtmlParser();

        Assert.Equal("/admin", await visitor.SignInAsync("admin", "Fixture-kettle-2026x"));
        var all = parser.ParseDocument(await visitor.ReadAsync("/admin/products"));
        var filter = all.QuerySelectorAll(".saved a").Single(link => link.TextContent == "Of 2025");
        var filtered = parser.ParseDocument(await visitor.ReadAsync(filter.GetAttribute("href")!));

        Assert.Equal(["Teapot 🫖", "Große Tasse"], filtered.QuerySelectorAll("tbody .main").Select(link => link.TextContent.Trim()));
    }

    private static async Task AssertKeptAsync<TContext>(string commit)
        where TContext : DbContext
    {
        await using var released = await MigrationScenario<TContext>.CreateAsync(commit);
        var columns = await DatabaseImage.QueryAsync(
            released.Database,
            "SELECT CONCAT(TABLE_NAME, '.', COLUMN_NAME) FROM information_schema.COLUMNS WHERE TABLE_SCHEMA = DATABASE()"
        );
        var rows = await DatabaseImage.ReadRowsAsync(released.Database);
        // The migration converts the permissions of this release. MigrationTests checks the result.
        rows.RemoveAll(row => commit == "628535c" && row.Split(' ')[0] is "group_permissions" or "user_permissions");

        await released.MigrateAsync();

        Assert.NotEmpty(rows);
        Assert.Empty(rows.Except(await DatabaseImage.ReadRowsAsync(released.Database, columns)));
        Assert.Equal(await NewSchema.GetAsync<TContext>(), await DatabaseImage.ReadSchemaAsync(released.Database));
    }
}
