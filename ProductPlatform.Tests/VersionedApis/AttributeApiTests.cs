using System.Text.Json;
using System.Text.Json.Nodes;

namespace ProductPlatform.Tests.VersionedApis;

public sealed class AttributeApiTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>
{
    private const string Products = "/api/v2/products";

    [Fact]
    public async Task A_request_changes_only_the_attributes_that_it_names()
    {
        const string path = $"{Products}/by-sku/table";

        await AssertSavedAsync(201, "PUT", """{"title":"Table"}""", "{}");
        await AssertSavedAsync(
            200,
            "PUT",
            """{"title":"Table","attributes":{"Period":["1960s"]," Material ":["Teak","teak","Brass"]}}""",
            """{"Material":["Teak","Brass"],"Period":["1960s"]}"""
        );
        await AssertSavedAsync(200, "PUT", """{"title":"Low table"}""", """{"Material":["Teak","Brass"],"Period":["1960s"]}""");
        await AssertSavedAsync(
            200,
            "PATCH",
            """{"attributes":{"period":null,"Maker":["Wegner"]}}""",
            """{"Maker":["Wegner"],"Material":["Teak","Brass"]}"""
        );
        await AssertSavedAsync(200, "PATCH", """{"attributes":{"material":["Oak"]}}""", """{"Maker":["Wegner"],"Material":["Oak"]}""");
        await AssertSavedAsync(200, "PUT", """{"title":"Table","attributes":{"Legs":["4"]}}""", """{"Legs":["4"]}""");
        await AssertSavedAsync(200, "PATCH", """{"attributes":null}""", "{}");

        async Task AssertSavedAsync(int status, string method, string body, string expected)
        {
            await apis.Admin.ExpectAsync(status, method, path, body);
            Assert.Equal(expected, (await apis.Admin.ExpectAsync(200, "GET", path))["attributes"]!.ToJsonString());
        }
    }

    [Fact]
    public async Task Invalid_attributes_are_refused_also_if_they_exceed_a_limit_only_with_the_stored_ones()
    {
        var thirty = Enumerable.Range(1, 30).ToDictionary(number => $"Name {number}", _ => (string[])["value"]);
        var path = $"{Products}/{await apis.CreateAsync(new { title = "Full", attributes = thirty })}";
        var before = await apis.Admin.ExpectAsync(200, "GET", path);

        foreach (
            var attributes in (string[])
                [
                    """{"One more":["a"]}""",
                    """{"Name 1":[""]}""",
                    """{"Name 1":[null]}""",
                    """{"a:b":["c"]}""",
                    """{"Name 1":["a\nb"]}""",
                    """{"":["a"]}""",
                    """{"Name 1":"a"}""",
                    "[]",
                ]
        )
        {
            var refusal = await apis.Admin.ExpectAsync(400, "PATCH", path, $$"""{"attributes":{{attributes}}}""");
            Assert.StartsWith("attributes", refusal.GetInvalidFields(), StringComparison.Ordinal);
        }

        Assert.True(JsonNode.DeepEquals(before, await apis.Admin.ExpectAsync(200, "GET", path)));
        Assert.Equal("attribute", (await apis.Admin.ExpectAsync(400, "GET", $"{Products}?attribute=Material")).GetInvalidFields());
    }

    [Fact]
    public async Task The_list_is_filtered_as_a_person_compares_texts()
    {
        await AddAsync("Teak table", """{"Wood":["Teak"],"Größe 🫖":["45 \"wide\", \\ 100%"]}""");
        await AddAsync("Teak chair", """{"WOOD":["Oak","TEAK"],"Maker’s":["Pâté"]}""");
        await AddAsync("Teakwood box", """{"Wood":["Teakwood"],"Finish":["Teak"],"Maker's":["Pate"]}""");

        await AssertListedAsync(["Teak table", "Teak chair"], "wood:teak");
        await AssertListedAsync(["Teak chair", "Teakwood box"], "Wood:Oak", "Wood:Teakwood", "Wood:Ash");
        await AssertListedAsync(["Teak chair"], "Wood:Teak", "Maker's:PÂTÉ");
        await AssertListedAsync(["Teakwood box"], "Maker’s:pate");
        await AssertListedAsync(["Teak table"], "größe 🫖:45 \"wide\", \\ 100%");
        await AssertListedAsync([], "Wood:Ash");
        await AssertListedAsync([], "Unknown:Teak");

        Task AddAsync(string title, string attributes) => apis.CreateAsync(new { title, attributes = JsonElement.Parse(attributes) });

        async Task AssertListedAsync(string[] titles, params string[] choices) =>
            Assert.Equal(
                titles,
                await apis.Admin.ListTitlesAsync(
                    $"{Products}?{string.Join('&', choices.Select(choice => $"attribute={Uri.EscapeDataString(choice)}"))}"
                )
            );
    }
}
