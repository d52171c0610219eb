using System.Text.Json;
using System.Text.Json.Nodes;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class BatchTests(DashboardFixture dashboard) : IClassFixture<DashboardFixture>, IAsyncLifetime
{
    private const string Products = "/api/v2/products";
    private const string Batch = $"{Products}/batch";

    private readonly HttpClient _http = dashboard.App.NewClient();

    /// <summary>Replaces # in bodies and paths, so that each test has its own SKUs.</summary>
    private readonly string _prefix = $"{Guid.NewGuid():N}-";

    public async Task InitializeAsync() =>
        _http.DefaultRequestHeaders.Authorization = new("Bearer", await dashboard.App.CreateTokenAsync("products:write"));

    public Task DisposeAsync()
    {
        _http.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task A_dry_run_predicts_the_results_and_a_repetition_changes_nothing()
    {
        await SendAsync("""{"sku":"#a","title":"Mug","price":5},{"sku":"#b","title":"Cup"}""");
        var items = """{"sku":"#d","title":"Pot"},{"sku":"#b","title":"Cup"},{"sku":"#c","title":"Jug"},{"sku":"#A","price":"6"}""";
        var entries = await CountEntriesAsync();

        var planned = await SendAsync(items, dryRun: true);
        Assert.Equal(entries, await CountEntriesAsync());
        var saved = await SendAsync(items);

        Assert.Equal("created unchanged created updated", List(planned, "result"));
        Assert.Equal(List(planned, "result"), List(saved, "result"));
        Assert.Equal("#d #b #c #A".Replace("#", _prefix, StringComparison.Ordinal), List(saved, "sku"));
        Assert.Equal($" {await ReadAsync("b", "id")}  {await ReadAsync("a", "id")}", List(planned, "id"));
        Assert.Equal(
            $"{await ReadAsync("d", "id")} {await ReadAsync("b", "id")} {await ReadAsync("c", "id")} {await ReadAsync("a", "id")}",
            List(saved, "id")
        );
        Assert.Equal($"{_prefix}a Mug 6.00", await ReadAsync("a", "sku", "title", "price"));

        entries = await CountEntriesAsync();
        Assert.Equal("unchanged unchanged unchanged unchanged", List(await SendAsync(items), "result"));
        Assert.Equal(entries, await CountEntriesAsync());
    }

    [Fact]
    public async Task Only_clear_removes_a_value()
    {
        (string Name, string Value, string Empty, string Cleared)[] fields =
        [
            ("image", "\"mug.png\"", "\"\"", "\"/pictures/no-picture.svg\""),
            ("description", "\"Blue\"", "\" \"", "null"),
            ("price", "\"5.00\"", "\"\"", "null"),
            ("formerPrice", "\"7.50\"", "\"\"", "null"),
            ("category", "\"Cups\"", "\"\"", "null"),
            ("gallery", """["side.png"]""", "[]", "[]"),
            ("featured", "3", "null", "null"),
            ("soldOut", "true", "null", "false"),
            ("attributes", """{"Material":["Clay"]}""", "{}", "{}"),
        ];
        var expected = new JsonObject { ["title"] = "Mug" };
        await SendAsync("""{"sku":"#a","title":"Mug"}""");
        var random = new Random(5);

        for (var round = 0; round < 20; round++)
        {
            var clear = new JsonArray();
            var item = new JsonObject
            {
                ["sku"] = "#a",
                ["title"] = random.GetItems(["", null], 1)[0],
                ["clear"] = clear,
            };
            foreach (var (name, value, empty, cleared) in fields)
            {
                switch (random.Next(5))
                {
                    case 0:
                        item[name] = JsonNode.Parse(value);
                        expected[name] = JsonNode.Parse(value);
                        break;
                    case 1:
                        clear.Add(name);
                        expected[name] = JsonNode.Parse(cleared);
                        break;
                    case 2:
                        item[name] = null;
                        break;
                    case 3:
                        item[name] = JsonNode.Parse(empty);
                        break;
                }
            }

            await SendAsync(item.ToJsonString());

            var stored = await _http.ExpectAsync(200, "GET", $"{Products}/by-sku/{_prefix}a");
            Assert.All(expected, field => Assert.True(JsonNode.DeepEquals(field.Value, stored[field.Key]), $"{field.Key} after {item}"));
        }
    }

    [Fact]
    public async Task Attributes_are_merged_unless_they_are_cleared()
    {
        var many = JsonSerializer.Serialize(Enumerable.Range(0, 30).ToDictionary(number => $"N{number}", _ => (string[])["x"]));
        await SendAsync($$"""{"sku":"#a","title":"Mug","attributes":{{many}}}""");

        var tooMany = await SendAsync("""{"sku":"#a","attributes":{"Size":["L"]}}""", status: 400);
        await SendAsync("""{"sku":"#a","clear":["attributes"],"attributes":{"Size":["L"],"Colour":["Red"]}}""");
        await SendAsync("""{"sku":"#a","attributes":{"Colour":null,"Material":["Clay"]}}""");

        Assert.Equal("items[0].attributes", tooMany.GetInvalidFields());
        Assert.Equal("""{"Material":["Clay"],"Size":["L"]}""", JsonNode.Parse(await ReadAsync("a", "attributes"))!.ToJsonString());
    }

    [Theory]
    [InlineData("""{"sku":"#b","title":"t","price":"19,90","link":"x"}""", "items[1].link items[1].price", "19.90")]
    [InlineData("""{"sku":"#b","title":"t","attributes":{"a:b":["c"]}}""", "items[1].attributes", "colon")]
    [InlineData("""{"sku":"#b","title":"t","visible":"no"}""", "items[1].visible", "type")]
    [InlineData("""{"sku":"#b","title":"t","prize":1}""", "items[1].prize", "unknown")]
    [InlineData("""{"sku":"#b","price":1}""", "items[1].title", "No product")]
    [InlineData("""{"sku":" #A "}""", "items[1].sku", "same SKU")]
    [InlineData("""{"title":"t"},null""", "items[1].sku items[2].sku", "with a SKU")]
    [InlineData("""{"sku":"#b","clear":["title"]}""", "items[1].clear", "formerPrice")]
    [InlineData("""{"sku":"#b","clear":[null]}""", "items[1].clear", "formerPrice")]
    [InlineData("""{"sku":"#b","price":1,"clear":["price"]}""", "items[1].clear", "Either")]
    public async Task An_invalid_item_is_named_and_nothing_is_saved(string item, string fields, string hint)
    {
        var entries = await CountEntriesAsync();

        foreach (var dryRun in (bool[])[true, false])
        {
            var problem = await SendAsync($$"""{"sku":"#a","title":"Valid"},{{item}}""", dryRun, status: 400);
            Assert.Equal(fields, problem.GetInvalidFields());
            Assert.Contains(hint, $"{problem}", StringComparison.Ordinal);
        }

        Assert.Equal(entries, await CountEntriesAsync());
    }

    [Theory]
    [InlineData("{}", "items")]
    [InlineData("""{"items":null}""", "items")]
    [InlineData("""{"items":[],"dry_run":true}""", "dry_run")]
    [InlineData("[]", "body")]
    public async Task An_invalid_body_is_refused(string body, string field) =>
        Assert.Equal(field, (await _http.ExpectAsync(400, "POST", Batch, body)).GetInvalidFields());

    [Fact]
    public async Task A_batch_has_up_to_1000_items_and_16_MiB()
    {
        var padding = new string(' ', 15 * 1024 * 1024);

        var saved = await SendAsync(CreateItems(1000) + padding);
        var tooMany = await SendAsync(CreateItems(1001), status: 400);
        await _http.ExpectAsync(413, "POST", Batch, padding + padding, ("Expect", "100-continue"));

        Assert.Equal(await ReadAsync("999", "id"), $"{saved["items"]![999]!["id"]}");
        Assert.Equal("items", tooMany.GetInvalidFields());
    }

    [Fact]
    public async Task Concurrent_batches_and_single_requests_create_each_product_once_and_keep_all_values()
    {
        var batches = Enumerable.Range(0, 3).Select(_ => SendAsync(CreateItems(60))).ToList();
        var singles = Enumerable
            .Range(57, 3)
            .Select(number =>
                Answer.GetAsync(_http, "PUT", $"{Products}/by-sku/{_prefix}{number}", """{"title":"Mug","price":5,"reserved":true}""")
            )
            .ToList();

        var results = (await Task.WhenAll(batches)).SelectMany(answer => List(answer, "result").Split(' '));
        var answers = await Task.WhenAll(singles);

        Assert.Equal(60, results.Count(result => result == "created") + answers.Count(answer => answer.Status == 201));
        Assert.Equal("Mug true", await ReadAsync("59", "title", "reserved"));
    }

    [Fact]
    public async Task Staff_undo_a_batch_as_one_change()
    {
        await SendAsync(CreateItems(2));
        await SendAsync("""{"sku":"#0","price":0.01},{"sku":"#1","price":0.01},{"sku":"#new","title":"Pot"}""");
        await _http.ExpectAsync(200, "PATCH", $"{Products}/by-sku/{_prefix}1", """{"title":"Cup"}""");
        using var owner = await dashboard.VisitAsync("products.view", "products.change", "products.delete");

        var changes = PageForm.Parse(await owner.ReadAsync("/admin/changes"));
        var entry = changes.QuerySelector("a[href^='/admin/changes/batch']")!;
        var undo = await PageForm.OpenAsync(owner, entry.GetAttribute("href")!, "[action*='/undo']");
        var report = await undo.FollowAsync(owner);

        Assert.Equal("3 products", entry.TextContent);
        Assert.Contains("2 products restored. 1 added product was deleted.", report, StringComparison.Ordinal);
        Assert.Equal("Mug 5.00, Cup 5.00", $"{await ReadAsync("0", "title", "price")}, {await ReadAsync("1", "title", "price")}");
        await _http.ExpectAsync(404, "GET", $"{Products}/by-sku/{_prefix}new");
        using var ofPerson = await owner.PostAsync($"/admin/products/undo?at={DateTime.UtcNow.Ticks}&who=colleague");
        Assert.Equal(403, (int)ofPerson.StatusCode);
    }

    private static string CreateItems(int count) =>
        string.Join(',', Enumerable.Range(0, count).Select(number => $$"""{"sku":"#{{number}}","title":"Mug","price":5}"""));

    private static string List(JsonNode answer, string member) =>
        string.Join(' ', answer["items"]!.AsArray().Select(item => item![member]));

    private Task<JsonNode> SendAsync(string items, bool dryRun = false, int status = 200) =>
        _http.ExpectAsync(
            status,
            "POST",
            Batch,
            $$"""{"items":[{{items.Replace("#", _prefix, StringComparison.Ordinal)}}],"dryRun":{{(dryRun ? "true" : "false")}}}"""
        );

    private async Task<string> ReadAsync(string sku, params string[] fields)
    {
        var product = await _http.ExpectAsync(200, "GET", $"{Products}/by-sku/{_prefix}{sku}");
        return string.Join(' ', fields.Select(field => product[field]));
    }

    private Task<int> CountEntriesAsync() =>
        dashboard.QueryAsync(async db => await db.ProductHistory.CountAsync() + await db.AuditLog.CountAsync());
}
