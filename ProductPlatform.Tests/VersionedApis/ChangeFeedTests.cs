using System.Text.Json.Nodes;
using Admin.Data;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using MySqlConnector;
using ProductPlatform.Database.Retention;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class ChangeFeedTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    [Fact]
    public async Task A_long_import_of_the_previous_version_appears_after_changes_that_overtook_it()
    {
        var reader = await StartReaderAsync();
        var imported = Enumerable.Range(1_000_000, 1200).ToList();
        await using var connection = new MySqlConnection(apis.Scenario.AdminDatabase);
        await connection.OpenAsync();
        await using var import = await connection.BeginTransactionAsync();
        var rows = string.Join(',', imported.Select(id => $"({id}, 1, 'Created', 't', 'i', 'import', UTC_TIMESTAMP())"));
        await using var insert = new MySqlCommand(
            $"INSERT INTO product_history (product_id, version, kind, title, image, actor, changed_at) VALUES {rows}",
            connection,
            import
        );
        await insert.ExecuteNonQueryAsync();

        var quick = await apis.CreateAsync(new { title = "Quick" });
        Assert.Equal([quick], (await reader.ReadAsync()).Select(GetId));
        await import.CommitAsync();

        Assert.Equal(imported, (await reader.ReadAsync()).Select(GetId));
    }

    [Fact]
    public async Task Concurrent_readers_get_each_change_of_concurrent_writers_once_and_in_order()
    {
        Reader[] readers = [await StartReaderAsync(), await StartReaderAsync(), await StartReaderAsync()];
        var writing = Parallel.ForAsync(0, 40, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (_, _) =>
        {
            var id = await apis.CreateAsync(new { title = "Mug" });
            await apis.Admin.ExpectAsync(202, "PUT", $"/api/products/{id}", """{"title":"Cup","image":"i"}""");
            await apis.Admin.ExpectAsync(204, "DELETE", $"/api/v2/products/{id}");
        });

        await Task.WhenAll(readers.Select(FollowAsync).Append(writing));

        async Task FollowAsync(Reader reader)
        {
            List<JsonNode> changes = [];
            while (!writing.IsCompleted)
                changes.AddRange(await reader.ReadAsync());
            changes.AddRange(await reader.ReadAsync());

            Assert.Equal(120, changes.Count);
            foreach (var ofProduct in changes.GroupBy(GetId))
            {
                Assert.Equal(["created", "updated", "deleted"], ofProduct.Select(change => $"{change["kind"]}"));
                Assert.Null(ofProduct.Last()["product"]);
            }
        }
    }

    [Theory]
    [InlineData(true, 200)]
    [InlineData(false, 410)]
    public async Task A_cursor_expires_only_with_changes_that_it_has_not_read(bool isRead, int status)
    {
        var reader = await StartReaderAsync();
        var id = await apis.CreateAsync(new { title = "Old" });
        await apis.Admin.ExpectAsync(204, "DELETE", $"/api/v2/products/{id}");
        await using var db = apis.Scenario.OpenAdmin();
        await db.Database.ExecuteSqlAsync($"UPDATE product_history SET changed_at = '2020-01-01' WHERE product_id = {id}");
        if (isRead)
            await reader.ReadAsync();

        var worker = await apis.Scenario.StartAdminWorkerAsync();
        await worker
            .Services.GetServices<IHostedService>()
            .OfType<RetentionService<AdminDbContext>>()
            .Single()
            .RunOnceAsync(CancellationToken.None);

        await apis.Admin.ExpectAsync(status, "GET", reader.Path);
        await apis.Admin.ExpectAsync(410, "GET", "/api/v2/changes?since=2019-12-31T00:00:00Z");
        await apis.Admin.ExpectAsync(200, "GET", Since(DateTimeOffset.UtcNow.AddHours(-1)));
        Assert.DoesNotContain(id, (await new Reader(apis.Admin).ReadAsync()).Select(GetId));
    }

    [Fact]
    public async Task A_cursor_expires_if_a_restored_backup_lacks_its_change()
    {
        var lost = await apis.CreateAsync(new { title = "Lost" });
        var reader = await StartReaderAsync();
        await using var db = apis.Scenario.OpenAdmin();
        await db.Database.ExecuteSqlAsync(
            $"DELETE FROM product_history WHERE product_id = {lost}; UPDATE product_feed SET last_position = last_position - 1"
        );
        await apis.CreateAsync(new { title = "At the same position" });

        await apis.Admin.ExpectAsync(410, "GET", reader.Path);
    }

    [Fact]
    public async Task Changes_start_at_a_time_in_any_zone()
    {
        List<int> ids = [];
        for (var count = 0; count < 6; count++)
            ids.Add(await apis.CreateAsync(new { title = "Mug" }));
        var random = new Random(13);

        foreach (var (index, id) in ids.Index())
        {
            var created = (DateTimeOffset)(await apis.Admin.ExpectAsync(200, "GET", $"/api/v2/products/{id}"))["createdAt"]!;
            var time = created.ToOffset(TimeSpan.FromMinutes(15 * random.Next(-48, 57)));
            var first = await apis.Admin.ExpectAsync(200, "GET", $"{Since(time)}&limit=1");
            var rest = await apis.Admin.ExpectAsync(200, "GET", $"/api/v2/changes?after={first["next"]}");

            Assert.Equal(ids[index..], [.. GetIds(first), .. GetIds(rest)]);
        }
    }

    [Fact]
    public async Task A_time_after_the_last_change_gives_the_current_cursor()
    {
        await apis.CreateAsync(new { title = "Earlier" });

        var empty = await apis.Admin.ExpectAsync(200, "GET", "/api/v2/changes?since=2099-01-01T00:00:00Z");
        var later = await apis.CreateAsync(new { title = "Later" });

        Assert.Empty(GetIds(empty));
        Assert.Equal([later], GetIds(await apis.Admin.ExpectAsync(200, "GET", $"/api/v2/changes?after={empty["next"]}")));
        await apis.Admin.ExpectAsync(400, "GET", $"/api/v2/changes?since=2099-01-01T00:00:00Z&after={empty["next"]}");
    }

    [Theory]
    [InlineData("since=yesterday", "since")]
    [InlineData("since=", "since")]
    [InlineData("since=05.01.2027", "since")]
    [InlineData("since=2027-01-05T09:30:00+01:00", "since")]
    [InlineData("updatedAfter=2027-01-05T09:30:00Z", "updatedAfter")]
    public async Task A_wrong_or_unknown_argument_is_named(string query, string field) =>
        Assert.Equal(field, (await apis.Admin.ExpectAsync(400, "GET", $"/api/v2/changes?{query}")).GetInvalidFields());

    private static string Since(DateTimeOffset time) => $"/api/v2/changes?since={Uri.EscapeDataString($"{time:O}")}";

    private static IEnumerable<int> GetIds(JsonNode page) => page["items"]!.AsArray().Select(change => GetId(change!));

    private static int GetId(JsonNode change) => (int)change["productId"]!;

    private async Task<Reader> StartReaderAsync()
    {
        var reader = new Reader(apis.Admin);
        await reader.ReadAsync();
        return reader;
    }

    private sealed class Reader(HttpClient http)
    {
        private const string Start = "/api/v2/changes?limit=200";

        internal string Path { get; private set; } = Start;

        /// <summary>Reads until a page is empty.</summary>
        internal async Task<List<JsonNode>> ReadAsync()
        {
            List<JsonNode> changes = [];
            while (true)
            {
                var page = await http.ExpectAsync(200, "GET", Path);
                Path = $"{Start}&after={page["next"]}";
                if (page["items"]!.AsArray() is not { Count: > 0 } items)
                    return changes;
                changes.AddRange(items.OfType<JsonNode>());
            }
        }
    }
}
