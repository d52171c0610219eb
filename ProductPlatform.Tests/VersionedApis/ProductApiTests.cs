using System.Text.Json;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class ProductApiTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    private const string Products = "/api/v2/products";
    private const string Mug = """{"title":"Mug"}""";

    private HttpClient Http => apis.Admin;

    [Fact]
    public async Task Values_are_stored_in_their_normal_form()
    {
        var product = await Http.ExpectAsync(
            201,
            "POST",
            Products,
            """{"title":" Mug ","description":"a\r\nb","price":19.9,"link":" ","sku":""}"""
        );

        Assert.Contains(
            """title":"Mug","image":"/pictures/no-picture.svg","description":"a\nb","price":"19.90","link":null,"sku":null""",
            product.ToJsonString(),
            StringComparison.Ordinal
        );
        Assert.EndsWith("Z", $"{product["createdAt"]}", StringComparison.Ordinal);
        Assert.Equal($"{product}", $"{await Http.ExpectAsync(200, "GET", $"{Products}/{product["id"]}")}");
        await Http.ExpectAsync(200, "HEAD", $"{Products}/{product["id"]}");
    }

    [Theory]
    [InlineData("""{"title":" ","price":"19,90","link":"mug.html","category":"\u0000"}""", "category link price title")]
    [InlineData("""{"title":null,"price":-1}""", "price title")]
    [InlineData("""{"title":"t","price":1e400}""", "price")]
    [InlineData("""{"title":"t","price":"0.00001"}""", "price")]
    [InlineData("""{"title":"t","price":"1e-30"}""", "price")]
    [InlineData("""{"title":"t","price":[]}""", "price")]
    [InlineData("""{"title":"t","visible":"no"}""", "visible")]
    [InlineData("""{"title":"\ud800"}""", "title")]
    [InlineData("""{"title":""", "body")]
    [InlineData("[]", "body")]
    [InlineData("null", "body")]
    [InlineData("", "body")]
    public async Task Bad_input_names_its_fields_and_changes_nothing(string body, string fields)
    {
        var id = await apis.CreateAsync(new { title = "Mug" });
        var changes = await CountChangesAsync();

        Assert.Equal(fields, (await Http.ExpectAsync(400, "POST", Products, body)).GetInvalidFields());
        Assert.Equal(fields, (await Http.ExpectAsync(400, "PATCH", $"{Products}/{id}", body)).GetInvalidFields());
        Assert.Equal(fields, (await Http.ExpectAsync(400, "PUT", $"{Products}/by-sku/bad", body)).GetInvalidFields());
        Assert.Equal(changes, await CountChangesAsync());
    }

    [Theory]
    [InlineData("GET", "?limit=201", null, "limit")]
    [InlineData("GET", "?limit=many", null, "limit")]
    [InlineData("GET", "?after=!", null, "after")]
    [InlineData("GET", "?visible=perhaps", null, "visible")]
    [InlineData("GET", "?updatedAfter=2027-01-05", null, "updatedAfter")]
    [InlineData("POST", "/batch?dryRun=true", """{"items":[]}""", "dryRun")]
    [InlineData("POST", "", "{}", "title")]
    [InlineData("PUT", "/by-sku/", Mug, "sku")]
    [InlineData("PUT", "/by-sku/%20", Mug, "sku")]
    [InlineData("PUT", "/by-sku/one", """{"title":"t","sku":"other"}""", "sku")]
    public async Task A_missing_or_wrong_argument_is_named(string method, string path, string? body, string field) =>
        Assert.Equal(field, (await Http.ExpectAsync(400, method, Products + path, body)).GetInvalidFields());

    [Theory]
    [InlineData("application/merge-patch+json", 200)]
    [InlineData("application/json; charset=\"utf8\"", 200)]
    [InlineData("text/plain", 415)]
    public async Task Only_JSON_is_accepted(string type, int status) =>
        Assert.Equal(
            status,
            (await Answer.GetAsync(Http, "PATCH", $"{Products}/{await apis.CreateAsync(new { title = "t" })}", Mug, type)).Status
        );

    [Fact]
    public async Task Lengths_are_counted_in_code_points()
    {
        await Http.ExpectAsync(201, "POST", Products, CreateBody(0));
        var problem = await Http.ExpectAsync(400, "POST", Products, CreateBody(1));

        Assert.Equal("category description sku title", problem.GetInvalidFields());
        await Http.ExpectAsync(400, "PUT", $"{Products}/by-sku/{Pots(101)}", Mug);

        static string Pots(int count) => string.Concat(Enumerable.Repeat("🫖", count));
        static string CreateBody(int excess) =>
            JsonSerializer.Serialize(
                new
                {
                    title = Pots(200 + excess),
                    description = Pots(5000 + excess),
                    sku = Pots(100 + excess),
                    category = Pots(100 + excess),
                }
            );
    }

    [Fact]
    public async Task A_patch_keeps_absent_fields_and_clears_those_that_are_null()
    {
        var id = await apis.CreateAsync(
            new
            {
                title = "Mug",
                price = "5",
                category = "Cups",
                visible = false,
            }
        );

        var product = await Http.ExpectAsync(200, "PATCH", $"{Products}/{id}", """{"price":null,"description":"Blue"}""");

        Assert.Equal("Mug Cups Blue false", $"{product["title"]} {product["category"]} {product["description"]} {product["visible"]}");
        Assert.Null(product["price"]);
    }

    [Fact]
    public async Task The_version_increases_only_with_a_change()
    {
        var path = $"{Products}/{await apis.CreateAsync(new { title = "Mug", version = 7 })}";

        Assert.Equal(1, (int?)(await Http.ExpectAsync(200, "PATCH", path, Mug))["version"]);
        Assert.Equal(2, (int?)(await Http.ExpectAsync(200, "PATCH", path, """{"price":3}"""))["version"]);
    }

    [Fact]
    public async Task A_put_replaces_the_details_but_keeps_the_picture_and_the_visibility()
    {
        await apis.CreateAsync(
            new
            {
                title = "Cup",
                sku = "Replaced",
                image = "cup.png",
                price = 5,
                visible = false,
            }
        );

        var product = await Http.ExpectAsync(200, "PUT", $"{Products}/by-sku/REPLACED", Mug);

        Assert.Equal("Mug Replaced cup.png false", $"{product["title"]} {product["sku"]} {product["image"]} {product["visible"]}");
        Assert.Null(product["price"]);
    }

    [Fact]
    public async Task Concurrent_and_repeated_requests_with_equal_content_make_one_change()
    {
        var changes = await CountChangesAsync();

        var answers = await Task.WhenAll(Enumerable.Range(0, 20).Select(_ => Answer.GetAsync(Http, "PUT", $"{Products}/by-sku/once", Mug)));
        var product = await Http.ExpectAsync(200, "PUT", $"{Products}/by-sku/once", answers[0].Body);
        await Http.ExpectAsync(200, "PATCH", $"{Products}/{product["id"]}", Mug);

        Assert.Equal([.. Enumerable.Repeat(200, 19), 201], answers.Select(answer => answer.Status).Order());
        Assert.Equal(changes + 1, await CountChangesAsync());
    }

    [Theory]
    [InlineData("a%2Fb", "a/b")]
    [InlineData("a%252Fb", "a%2Fb")]
    [InlineData("c//d/", "c//d/")]
    [InlineData("%2Fe%2F..%2F%2F", "/e/..//")]
    [InlineData("50%25/%3F%23+%C3%A4?unused=1/2", "50%/?#+ä")]
    public async Task A_SKU_can_contain_the_characters_of_a_URL(string path, string sku) =>
        Assert.Equal(sku, $"{(await Http.ExpectAsync(201, "PUT", $"{Products}/by-sku/{path}", Mug))["sku"]}");

    [Fact]
    public async Task A_SKU_in_use_is_a_conflict()
    {
        await apis.CreateAsync(new { title = "Mug", sku = "taken" });
        var other = await apis.CreateAsync(new { title = "Cup" });

        await Http.ExpectAsync(409, "POST", Products, """{"title":"Cup","sku":"TAKEN"}""");
        await Http.ExpectAsync(409, "PATCH", $"{Products}/{other}", """{"sku":"TAKEN"}""");
    }

    [Fact]
    public async Task An_outdated_entity_tag_prevents_a_change()
    {
        using var created = await Answer.SendAsync(Http, "PUT", $"{Products}/by-sku/tagged", Mug);
        var path = $"{created.Headers.Location}";
        var tag = created.Headers.ETag!.Tag;

        await Http.ExpectAsync(304, "GET", path, null, ("If-None-Match", tag));
        await Http.ExpectAsync(200, "PATCH", path, """{"price":1}""", ("If-Match", tag));
        await Http.ExpectAsync(412, "PATCH", path, """{"price":2}""", ("If-Match", tag));
        await Http.ExpectAsync(412, "PUT", $"{Products}/by-sku/tagged", Mug, ("If-Match", tag));
        await Http.ExpectAsync(412, "DELETE", path, null, ("If-Match", tag));
        await Http.ExpectAsync(204, "DELETE", path);
        await Http.ExpectAsync(404, "GET", path);
        await Http.ExpectAsync(412, "PUT", $"{Products}/by-sku/tagged", Mug, ("If-Match", "*"));
    }

    [Fact]
    public async Task Filters_apply_to_all_pages()
    {
        await apis.CreateAsync(new { title = "Oak stool", category = "Seats" });
        await apis.CreateAsync(new { title = "Oak table" });
        await apis.CreateAsync(
            new
            {
                title = "Oak bench",
                category = "Seats",
                visible = false,
            }
        );
        await apis.CreateAsync(new { title = "Sofa", category = "Seats" });

        Assert.Equal(["Oak stool", "Oak bench"], await Http.ListTitlesAsync($"{Products}?limit=1&category=seats&search=oak"));
        Assert.Equal(["Oak stool", "Sofa"], await Http.ListTitlesAsync($"{Products}?limit=1&category=Seats&visible=true"));
    }

    [Fact]
    public async Task Reads_and_writes_need_a_token_with_their_scope()
    {
        using var http = apis.AdminApp.NewClient();
        var reader = ("Authorization", $"Bearer {await apis.AdminApp.CreateTokenAsync("products:read")}");

        await http.ExpectAsync(401, "GET", "/api/v2/changes");
        await http.ExpectAsync(401, "POST", Products, "{}");
        await http.ExpectAsync(200, "GET", Products, null, reader);
        await http.ExpectAsync(403, "POST", Products, Mug, reader);
        await http.ExpectAsync(401, "POST", $"{Products}/batch", """{"items":[]}""");
        await http.ExpectAsync(403, "POST", $"{Products}/batch", """{"items":[],"dryRun":true}""", reader);
    }

    [Fact]
    public async Task In_Development_a_token_is_optional_but_must_be_valid()
    {
        await using var app = AdminApp.Start(apis.Scenario.AdminDatabase, apis.Scenario.Broker);
        using var http = app.NewClient();

        await http.ExpectAsync(200, "GET", Products);
        await http.ExpectAsync(401, "GET", Products, null, ("Authorization", "Bearer revoked"));
    }

    private async Task<int> CountChangesAsync()
    {
        await using var db = apis.Scenario.OpenAdmin();
        return await db.ProductHistory.CountAsync();
    }
}
