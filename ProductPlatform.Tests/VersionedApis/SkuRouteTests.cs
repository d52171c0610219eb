using System.Text.RegularExpressions;
using Microsoft.EntityFrameworkCore;
using ProductPlatform.Catalogue;
using ProductPlatform.Database.Transactions;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class SkuRouteTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    private const string Products = "/api/v2/products";
    private const string Mug = """{"title":"Mug"}""";

    private static readonly (string, string) OnlyCreate = ("If-None-Match", "*");

    private readonly string _sku = $"Sku-{Guid.NewGuid():N}";

    private HttpClient Http => apis.Admin;

    private string BySku => $"{Products}/by-sku/{_sku}";

    [Fact]
    public async Task A_product_is_read_changed_and_deleted_by_its_SKU()
    {
        var id = await apis.CreateAsync(
            new
            {
                title = "Mug",
                sku = $"{_sku}/50%",
                description = "Blue",
            }
        );
        var path = $"{Products}/by-sku/{_sku.ToUpperInvariant()}%2F50%25";

        Assert.Equal($"{await Http.ExpectAsync(200, "GET", $"{Products}/{id}")}", $"{await Http.ExpectAsync(200, "GET", path)}");
        await Http.ExpectAsync(200, "HEAD", path);
        var changed = await Http.ExpectAsync(200, "PATCH", path, """{"price":5}""");
        Assert.Equal($"{id} Blue 5.00 {_sku}/50%", $"{changed["id"]} {changed["description"]} {changed["price"]} {changed["sku"]}");
        await Http.ExpectAsync(204, "DELETE", path);
        await Http.ExpectAsync(404, "GET", $"{Products}/{id}");
    }

    [Theory]
    [InlineData("GET", null)]
    [InlineData("PATCH", Mug)]
    [InlineData("DELETE", null)]
    public async Task An_unknown_or_blank_SKU_finds_no_product(string method, string? body)
    {
        await apis.CreateAsync(new { title = "Without a SKU" });

        await Http.ExpectAsync(404, method, BySku, body);
        await Http.ExpectAsync(404, method, $"{Products}/by-sku/%20", body);
        Assert.Equal("sku", (await Http.ExpectAsync(400, method, $"{Products}/by-sku/", body)).GetInvalidFields());
    }

    [Fact]
    public async Task A_patch_can_change_the_SKU_to_a_free_one()
    {
        await Http.ExpectAsync(201, "PUT", BySku, Mug);
        await Http.ExpectAsync(201, "PUT", $"{BySku}-taken", Mug);

        await Http.ExpectAsync(409, "PATCH", BySku, $$"""{"sku":"{{_sku}}-taken"}""");
        await Http.ExpectAsync(200, "PATCH", BySku, $$"""{"sku":"{{_sku}}-free"}""");

        await Http.ExpectAsync(404, "GET", BySku);
        await Http.ExpectAsync(200, "GET", $"{BySku}-free");
    }

    [Fact]
    public async Task Conditions_apply_as_by_ID()
    {
        using var created = await Answer.SendAsync(Http, "PUT", BySku, Mug);
        var tag = created.Headers.ETag!.Tag;

        await Http.ExpectAsync(304, "GET", BySku, null, ("If-None-Match", tag));
        await Http.ExpectAsync(412, "PATCH", BySku, """{"price":1}""", ("If-None-Match", tag));
        await Http.ExpectAsync(200, "PATCH", BySku, """{"price":1}""", ("If-Match", tag));
        await Http.ExpectAsync(412, "PATCH", BySku, """{"price":2}""", ("If-Match", tag));
        await Http.ExpectAsync(412, "DELETE", BySku, null, ("If-Match", tag));
        await Http.ExpectAsync(412, "DELETE", $"{created.Headers.Location}", null, OnlyCreate);
        Assert.Equal("1.00", $"{(await Http.ExpectAsync(200, "GET", BySku))["price"]}");
    }

    [Fact]
    public async Task Of_concurrent_requests_that_only_create_one_succeeds()
    {
        var answers = await Task.WhenAll(
            Enumerable
                .Range(0, 10)
                .Select(number => Answer.SendAsync(Http, "PUT", BySku, $$"""{"title":"{{number}}"}""", headers: OnlyCreate))
        );

        var statuses = answers.Select(answer => (int)answer.StatusCode).ToList();
        Assert.Equal([201, .. Enumerable.Repeat(412, 9)], statuses.Order());
        Assert.Equal($"{statuses.IndexOf(201)}", $"{(await Http.ExpectAsync(200, "GET", BySku))["title"]}");
    }

    [Fact]
    public async Task A_SKU_in_use_fails_no_other_product_of_a_shared_commit()
    {
        await Http.ExpectAsync(201, "PUT", BySku, Mug);
        var skus = Enumerable.Range(0, 40).Select(number => number % 4 == 0 ? _sku : $"{_sku}-{number}").ToList();

        var answers = await Task.WhenAll(
            skus.Select(sku => Answer.GetAsync(Http, "POST", Products, $$"""{"title":"t","sku":"{{sku}}"}"""))
        );

        Assert.Equal(skus.Select(sku => sku == _sku ? 409 : 201), answers.Select(answer => answer.Status));
    }

    [Fact]
    public async Task A_change_follows_a_SKU_that_moves_to_another_product_while_it_waits()
    {
        var first = await apis.CreateAsync(new { title = "First", sku = _sku });
        var second = await apis.CreateAsync(new { title = "Second" });
        await using var db = apis.Scenario.OpenAdmin();
        await using var moving = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"UPDATE product SET sku = NULL, sku_key = NULL WHERE id = {first}");
        await db.Database.ExecuteSqlAsync($"UPDATE product SET sku = {_sku}, sku_key = {SkuKeys.From(_sku)} WHERE id = {second}");

        var patch = Http.ExpectAsync(200, "PATCH", BySku, """{"price":3}""");
        await WaitForStatementAsync("FROM product WHERE id = .* FOR UPDATE", seconds: 0);
        await moving.CommitAsync();

        Assert.Equal(second, (int)(await patch)["id"]!);
        Assert.Null((await Http.ExpectAsync(200, "GET", $"{Products}/{first}"))["price"]);
    }

    [Fact]
    public async Task A_put_waits_for_a_slow_transaction_that_adds_its_SKU()
    {
        var id = await apis.CreateAsync(new { title = "Imported" });
        await using var db = apis.Scenario.OpenAdmin();
        await using var import = await db.Database.BeginTransactionAsync();
        await db.Database.ExecuteSqlAsync($"UPDATE product SET sku = {_sku}, sku_key = {SkuKeys.From(_sku)} WHERE id = {id}");

        var put = Http.ExpectAsync(200, "PUT", BySku, Mug);
        await WaitForStatementAsync("INSERT INTO.*product", (int)TransactionOptions.Group.LockTimeout.TotalSeconds + 2);
        await import.CommitAsync();

        Assert.Equal(id, (int)(await put)["id"]!);
    }

    private Task WaitForStatementAsync(string pattern, int seconds) =>
        Eventually.IsTrueAsync(
            async () =>
                (await ServerSession.ListOfDatabaseAsync(apis.Scenario.AdminDatabase)).Exists(session =>
                    session.Seconds >= seconds && Regex.IsMatch(session.Statement, pattern, RegexOptions.Singleline)
                ),
            "the request waits for a lock"
        );
}
