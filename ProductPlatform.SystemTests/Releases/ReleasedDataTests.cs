using Admin.Data;
using AngleSharp.Html.Parser;
using Main.Data;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests the migration of the folders <c>dumps</c>, which have short-lived rows that the backups lack, such as pending uploads.</summary>
[Trait("Category", "BothServers")]
public sealed class ReleasedDataTests
{
    public static TheoryData<string> Commits => [.. ReleasedVersions.Commits.Where(ReleasedVersions.HasDumps)];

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
        var rows = await ReleasedRows.ReadAsync(commit, released.Database);

        await released.MigrateAsync();

        await rows.AssertMigratedAsync<TContext>();
    }
}
