using Admin.Data;

namespace ProductPlatform.SystemTests.Database;

/// <summary>Tests the conversion of values that releases before 1.4.0 have stored, and that a database of 1.4.0 can still contain.</summary>
[Trait("Category", "BothServers")]
public sealed class StoredValueMigrationTests : IAsyncLifetime
{
    private MigrationScenario<AdminDbContext> _released = null!;

    public async Task InitializeAsync()
    {
        _released = await MigrationScenario<AdminDbContext>.CreateAsync("de9c23d");
        await _released.ExecuteAsync("INSERT INTO users (id, name, email) VALUES (901, 'Owner', 'owner@example.org')");
    }

    public async Task DisposeAsync() => await _released.DisposeAsync();

    [Fact]
    public async Task Saved_filters_select_the_same_products()
    {
        var longest = "?deleted=yes&q=".PadRight(1500, 'x');
        (string Before, string After)[] filters =
        [
            ("?deleted=yes", "?state=deleted"),
            ("?q=mug&deleted=yes&sort=-likes", "?q=mug&sort=-likes&state=deleted"),
            ("?state=hidden&deleted=yes", "?state=deleted"),
            ("?state=hidden&deleted=no&sort=title", "?state=hidden&sort=title"),
            ("?deleted=no&sort=title", "?sort=title"),
            ("?q=deleted%3Dyes&state=hidden", "?q=deleted%3Dyes&state=hidden"),
            (longest, longest),
        ];
        var rows = filters.Select((filter, number) => $"(901, 'products', '{number}', '{filter.Before}')");
        await _released.ExecuteAsync($"INSERT INTO saved_filters (user_id, list, name, query) VALUES {string.Join(", ", rows)}");

        await _released.MigrateAsync();

        Assert.Equal(
            filters.Select(filter => filter.After),
            await QueryAsync("SELECT query FROM saved_filters WHERE user_id = 901 ORDER BY name")
        );
    }

    [Fact]
    public async Task The_hash_of_the_initial_password_moves_to_its_user()
    {
        await _released.ExecuteAsync("INSERT INTO list_columns (user_id, list, columns) VALUES (901, 'admin-password', 'AQAAAAIAAYag')");

        await _released.MigrateAsync();

        Assert.Equal(["AQAAAAIAAYag"], await QueryAsync("SELECT initial_password_hash FROM users WHERE id = 901"));
        // 1.4.0 still reads the table.
        Assert.Empty(await QueryAsync("SELECT columns FROM list_columns WHERE list = 'admin-password'"));
    }

    [Theory]
    [InlineData("product", "31.2", "49", true)]
    [InlineData("product", "35", "49", false)]
    [InlineData("product", "31.2", "NULL", false)]
    [InlineData("product_history", "31.2", "60", false)]
    public async Task The_price_before_a_sale_stays_only_with_its_prices(string table, string price, string former, bool stays)
    {
        await _released.ExecuteAsync(
            $"UPDATE {table} SET price = {price}, former_price = {former}, price_before_sale = 39, sale_price = 31.2, sale_former_price = 49"
        );

        await _released.MigrateAsync();

        Assert.Equal([stays ? "1" : "0"], await QueryAsync($"SELECT DISTINCT price_before_sale <=> 39 FROM {table}"));
    }

    [Fact]
    public async Task Only_the_existing_pictures_are_checked_for_previews()
    {
        await AddPictureAsync("earlier");

        await _released.MigrateAsync();
        await AddPictureAsync("later");

        Assert.Equal(["earlier"], await QueryAsync("SELECT name FROM pictures WHERE actor = 'owner' AND may_lack_preview"));

        Task AddPictureAsync(string name) =>
            _released.ExecuteAsync(
                $"INSERT INTO pictures (name, width, height, size, actor, uploaded_at) VALUES ('{name}', 1, 1, 7, 'owner', NOW())"
            );
    }

    private async Task<List<string>> QueryAsync(string sql) => [.. await DatabaseImage.QueryAsync(_released.Database, sql)];
}
