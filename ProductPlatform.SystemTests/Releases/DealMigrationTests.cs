using Admin.Data;

namespace ProductPlatform.SystemTests.Releases;

/// <summary>Tests that the reservations and sales of 1.4.0 get their dates and prices from the history.</summary>
[Trait("Category", "BothServers")]
public sealed class DealMigrationTests
{
    /// <summary>The availability of each version. Version N was saved on day N, with the price N.</summary>
    private static readonly string[] Histories = ["ASSS", "ASARRS", "ASRR", "SS", "ARA", "ARSR"];

    [Fact]
    public async Task The_last_change_of_the_availability_gives_the_date_and_the_price()
    {
        await using var released = await MigrationScenario<AdminDbContext>.CreateAsync("de9c23d");
        foreach (var (index, history) in Histories.Index())
        {
            var versions = history.Select(
                (state, at) =>
                    $"({9000 + index}, {at + 1}, 'Updated', 'test', '2026-11-0{at + 1}', 'Desk', '', {at + 1}, {state == 'S'}, {state == 'R'})"
            );
            await released.ExecuteAsync(
                $"""
                INSERT INTO product_history (product_id, version, kind, actor, changed_at, title, image, price, sold_out, reserved)
                VALUES {string.Join(", ", versions)};
                INSERT INTO product (id, version, created_at, updated_at, likes, initial_likes, title, image, price, sold_out, reserved)
                SELECT product_id, version, changed_at, changed_at, 0, 0, title, image, price, sold_out, reserved
                FROM product_history WHERE product_id = {9000 + index} AND version = {history.Length};
                """
            );
        }

        await released.ExecuteAsync(
            """
            INSERT INTO product (id, version, created_at, updated_at, likes, initial_likes, title, image, price, sold_out)
            VALUES (9100, 1, NOW(), NOW(), 0, 0, 'Without a history', '', 70, TRUE)
            """
        );

        await released.MigrateAsync();

        const string deal = "CONCAT_WS(' ', 'reserved', DAY(reserved_at), 'sold', DAY(sold_at), 'for', ROUND(deal_price))";
        Assert.Equal(
            [
                "reserved sold 2 for 2",
                "reserved sold 6 for 6",
                "reserved 3 sold for",
                "reserved sold for 1",
                "reserved sold for",
                "reserved 4 sold for",
                "reserved sold for 70",
            ],
            await DatabaseImage.QueryAsync(released.Database, $"SELECT {deal} FROM product WHERE id >= 9000 ORDER BY id")
        );

        // An undo brings these back.
        Assert.Equal(
            ["reserved sold for", "reserved 2 sold for", "reserved sold 3 for 3", "reserved 4 sold for"],
            await DatabaseImage.QueryAsync(
                released.Database,
                $"SELECT {deal} FROM product_history WHERE product_id = 9005 ORDER BY version"
            )
        );
    }
}
