using MySqlConnector;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Load.Bench.Platforms;

/// <summary>Generates many rows in the database server.</summary>
internal static class BulkRows
{
    internal const string Image = "/pictures/mug.svg";
    internal const string Category = "Kitchen";

    /// <summary>Limits the locks and the log of a transaction.</summary>
    private const int MaxRowsPerStatement = 100_000;

    private const string CreatedAt = "UTC_TIMESTAMP(6) - INTERVAL 2 HOUR";

    /// <summary>Only Main's products have details. The comparison accepts other content if Main's change is the later one.</summary>
    private const string CopiedAt = "UTC_TIMESTAMP(6) - INTERVAL 1 HOUR";

    private const string Digit =
        "(SELECT 0 AS n UNION ALL SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3 UNION ALL SELECT 4 "
        + "UNION ALL SELECT 5 UNION ALL SELECT 6 UNION ALL SELECT 7 UNION ALL SELECT 8 UNION ALL SELECT 9)";

    internal static Task AddAdminProductsAsync(string database, int count) =>
        AddAsync(
            database,
            "product (id, title, image, likes, initial_likes, version, created_at, updated_at)",
            $"number, CONCAT('{Title("', number, '")}'), '{Image}', 0, 0, 1, {CreatedAt}, {CreatedAt}",
            count
        );

    internal static Task AddMainProductsAsync(string database, int count) =>
        AddAsync(
            database,
            "product (id, title, image, version, changed_at, price, category)",
            $"number, CONCAT('{Title("', number, '")}'), '{Image}', 1, {CopiedAt}, number % 500 + 0.9, ELT(number % 3 + 1, '{Category}', 'Office', 'Travel')",
            count
        );

    /// <summary>Adds products to Main that have all usual fields, with up to 500 in each category.</summary>
    internal static Task AddDescribedProductsAsync(string database, int count, int sentences) =>
        AddAsync(
            database,
            "product (id, title, image, version, changed_at, price, category, sku, link, description)",
            $"number, CONCAT('{Title("', number, '")}'), '{Image}', 1, {CopiedAt}, number % 499 + 0.9, CONCAT('Category ', number % {CountCategories(count)}), "
                + $"CONCAT('SKU-', number), CONCAT('https://example.com/', number), REPEAT('Made by hand from stoneware, and safe in the dishwasher. ', {sentences})",
            count
        );

    internal static int CountCategories(int products) => Math.Max(4, products / 500);

    internal static Task AddUsersAsync(string database, int count) =>
        AddAsync(database, "users (name, email)", "CONCAT('User ', number), CONCAT('user', number, '@example.com')", count);

    internal static async Task AddLikesAsync(Scenario scenario, int product, int count)
    {
        await AddAsync(scenario.MainDatabase, "product_user (user_id, product_id)", $"number, {product}", count);
        await CountLikesAsync(scenario, count, $"id = {product}");
    }

    /// <summary>Gives the same number of likes to each of the newest products.</summary>
    internal static async Task SpreadLikesAsync(Scenario scenario, int products, int likedProducts, int likesEach)
    {
        // Negative IDs differ from those of the users who like products in other workloads.
        await AddAsync(
            scenario.MainDatabase,
            "product_user (user_id, product_id)",
            $"number - {likedProducts * likesEach + 1}, {products - likedProducts + 1} + (number - 1) DIV {likesEach}",
            likedProducts * likesEach
        );
        await CountLikesAsync(scenario, likesEach, $"id > {products - likedProducts}");
    }

    /// <summary>Adds what the creation and one like of each product leave in both databases.</summary>
    internal static async Task AddHistoryAsync(Scenario scenario, int products)
    {
        var prefix = Guid.CreateVersion7(DateTimeOffset.UtcNow.AddHours(-1)).ToString()[..^12];
        var messageId = $"CONCAT('{prefix}', LPAD(number, 12, '0'))";
        await AddAsync(
            scenario.AdminDatabase,
            "product_history (product_id, version, kind, title, image, actor, changed_at)",
            $"number, 1, 'Created', CONCAT('{Title("', number, '")}'), '{Image}', 'api', {CreatedAt}",
            products
        );
        await AddAsync(scenario.MainDatabase, "product_user (user_id, product_id, message_id)", $"-1, number, {messageId}", products);
        foreach (var database in (string[])[scenario.AdminDatabase, scenario.MainDatabase])
            await AddAsync(database, "inbox (message_id, received_at)", $"{messageId}, {CopiedAt}", products);
        await CountLikesAsync(scenario, likes: 1, "TRUE");
    }

    /// <summary>Adds a year of visits to Admin. Each day has other products, a like for every tenth of them, and as many different searches.</summary>
    internal static async Task AddVisitsAsync(string database, int products, int viewedPerDay)
    {
        const int days = 365;
        var likedPerDay = Math.Max(1, viewedPerDay / 10);
        await AddAsync(
            database,
            "product_visits (day, product_id, is_sample, views, clicks)",
            $"{Day(viewedPerDay)}, {Product()}, FALSE, 1 + number % 40, number % 3",
            days * viewedPerDay
        );
        await AddAsync(
            database,
            "product_likes_hourly (hour, product_id, likes)",
            $"{Day(likedPerDay)}, {Product()}, 1",
            days * likedPerDay
        );
        await AddAsync(
            database,
            "searches (day, text_key, found, is_sample, text, searches)",
            $"{Day(likedPerDay)}, {Product()}, number % 2, FALSE, CONCAT('search ', {Product()}), 1 + number % 5",
            days * likedPerDay
        );

        static string Day(int rowsPerDay) => $"UTC_DATE() - INTERVAL (number - 1) DIV {rowsPerDay} DAY";

        // A prime number spreads consecutive rows over all products.
        string Product() => $"number * 7919 % {products} + 1";
    }

    internal static string Title(object number) => $"Product {number} of the catalogue";

    /// <summary>Increases the totals in both services. Otherwise, each comparison would read these likes again, as a lasting difference.</summary>
    private static async Task CountLikesAsync(Scenario scenario, int likes, string condition)
    {
        foreach (var database in (string[])[scenario.AdminDatabase, scenario.MainDatabase])
        {
            await using var connection = await Platform.OpenAsync(database);
            await using var totals = new MySqlCommand($"UPDATE product SET likes = likes + {likes} WHERE {condition}", connection)
            {
                CommandTimeout = 0,
            };
            await totals.ExecuteNonQueryAsync();
        }
    }

    private static async Task AddAsync(string database, string table, string values, int count)
    {
        await using var connection = new MySqlConnection(database);
        await connection.OpenAsync();
        for (var first = 0; first < count; first += MaxRowsPerStatement)
        {
            await using var command = new MySqlCommand(
                $"""
                INSERT INTO {table}
                SELECT {values}
                FROM (
                    SELECT {first} + 1 + a.n + 10 * b.n + 100 * c.n + 1000 * d.n + 10000 * e.n AS number
                    FROM {Digit} a, {Digit} b, {Digit} c, {Digit} d, {Digit} e
                ) AS numbers
                WHERE number <= {count}
                """,
                connection
            )
            {
                CommandTimeout = 0,
            };
            await command.ExecuteNonQueryAsync();
        }

        // Otherwise, the server would update the optimizer's statistics later, during a measurement.
        await using var analyze = new MySqlCommand($"ANALYZE TABLE {table.Split(' ')[0]}", connection);
        await analyze.ExecuteNonQueryAsync();
    }
}
