using Admin.Data;
using Main.Data;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests the upgrade of databases that have likes but no totals.</summary>
[Trait("Category", "BothServers")]
public sealed class LikeMigrationTests
{
    private const string Likes = "SELECT CONCAT_WS(' ', id, user_id, product_id, message_id) FROM product_user ORDER BY id";
    private const string Counts = "SELECT CONCAT(id, ' ', likes) FROM product WHERE likes > 0 ORDER BY id";

    [Theory]
    [InlineData("628535c")]
    [InlineData("c5994f5")]
    public async Task Main_keeps_every_like_and_gets_the_totals(string version)
    {
        await using var old = await MigrationScenario<MainDbContext>.CreateAsync(version);
        var likes = await DatabaseImage.QueryAsync(old.Database, Likes);

        await old.MigrateAsync();

        Assert.NotEmpty(likes);
        Assert.Equal(likes, await DatabaseImage.QueryAsync(old.Database, Likes));
        Assert.Equal(
            await DatabaseImage.QueryAsync(
                old.Database,
                "SELECT CONCAT(product_id, ' ', COUNT(*)) FROM product_user GROUP BY product_id ORDER BY product_id"
            ),
            await DatabaseImage.QueryAsync(old.Database, Counts)
        );
    }

    [Fact]
    public async Task Admin_keeps_its_counts()
    {
        await using var old = await MigrationScenario<AdminDbContext>.CreateAsync("c5994f5");
        var counts = await DatabaseImage.QueryAsync(old.Database, Counts);

        await old.MigrateAsync();

        Assert.NotEmpty(counts);
        Assert.Equal(counts, await DatabaseImage.QueryAsync(old.Database, Counts));
    }
}
