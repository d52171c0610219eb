using MySqlConnector;

namespace ProductPlatform.TestEnvironment.Fleets;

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

    /// <summary>Names of attributes in their stored order. The numbers of their values are primes, so that all combinations occur.</summary>
    internal static readonly (string Name, int Values)[] Filters =
    [
        ("Colour", 13),
        ("Condition", 3),
        ("Country", 19),
        ("Designer", 307),
        ("Finish", 11),
        ("Material", 41),
        ("Period", 7),
    ];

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
    /// <param name="hasAttributes">Whether each product has a value of all <see cref="Filters"/>, and dimensions that no other has.</param>
    internal static Task AddDescribedProductsAsync(string database, int count, int sentences, bool hasAttributes = false) =>
        AddAsync(
            database,
            "product (id, title, image, version, changed_at, price, category, sku, link, description, attributes)",
            $"number, CONCAT('{Title("', number, '")}'), '{Image}', 1, {CopiedAt}, number % 499 + 0.9, CONCAT('Category ', number % {CountCategories(count)}), "
                + $"CONCAT('SKU-', number), CONCAT('https://example.com/', number), REPEAT('Made by hand from stoneware, and safe in the dishwasher. ', {sentences}), "
                + (hasAttributes ? CreateAttributes() : "NULL"),
            count
        );

    internal static int CountCategories(int products) => Math.Max(4, products / 500);

    internal static Task AddUsersAsync(string database, int count) =>
        AddAsync(database, "users (name, email)", "CONCAT('User ', number), CONCAT('user', number, '@example.com')", count);

    internal static string Title(object number) => $"Product {number} of the catalogue";

    private static string CreateAttributes()
    {
        var members = Filters.Select(filter => $"""'"{filter.Name}":["{filter.Name} ', number % {filter.Values}, '"],'""");
        const string size = """'"Size":["', number % 100, ' × ', number DIV 100, ' cm"]'""";
        return $"CONCAT('{{', {string.Join(", ", members)}, {size}, '}}')";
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
