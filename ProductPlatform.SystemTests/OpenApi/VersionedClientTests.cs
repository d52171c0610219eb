using System.Text.Json.Nodes;
using NJsonSchema.CodeGeneration.CSharp;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.OpenApi;

/// <summary>Tests that C# clients with the default settings of their generators do what the caller means, or are refused.</summary>
public sealed class VersionedClientTests(AdminApiFixture admin) : IClassFixture<AdminApiFixture>
{
    private const string StaffEdit = """{"description":"Glazed","gallery":["/pictures/mug.svg"],"featured":2,"soldOut":true}""";

    private readonly string _sku = $"MUG/{Guid.NewGuid():N}";

    private string Address => $"/api/v2/products/by-sku/{Uri.EscapeDataString(_sku)}";

    [Theory]
    [InlineData(CSharpJsonLibrary.NewtonsoftJson, false)]
    [InlineData(CSharpJsonLibrary.SystemTextJson, true)]
    public async Task A_client_of_NSwag_creates_a_product_and_changes_one_field(CSharpJsonLibrary library, bool followsManual)
    {
        var manual = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", "integrate", "api.md"));
        string[] client =
        [
            await GeneratedClient.FromNSwagAsync(await ReadDocumentAsync(), library),
            followsManual ? manual.Split("```csharp")[1].Split("```")[0] : "",
        ];

        await AssertJobsAsync(
            client,
            "var client = new Client(http);",
            create: """
            var picture = await client.CreatePictureAsync(new FileParameter(new MemoryStream(photo), "mug.png"));
            await client.PutProductBySkuAsync(sku, new ProductRequest { Title = "Mug", Price = "5", Image = picture.Image, Category = "Cups" });
            """,
            change: """await client.ChangeProductBySkuAsync(sku, new ProductPatchRequest { Price = "6" });""",
            clear: """
            await client.ChangeProductBySkuAsync(sku, new ProductPatchRequest { Category = "", AdditionalProperties = { ["featured"] = null } });
            """
        );
    }

    [Fact]
    public async Task A_client_of_Kiota_creates_a_product_and_changes_one_field() =>
        await AssertJobsAsync(
            await GeneratedClient.FromKiotaAsync(await ReadDocumentAsync()),
            """
            var adapter = new Microsoft.Kiota.Bundle.DefaultRequestAdapter(
                new Microsoft.Kiota.Abstractions.Authentication.AnonymousAuthenticationProvider()
            );
            var client = new ApiClient(adapter);
            var product = client.Api.V2.Products.BySku[sku];
            """,
            create: """
            var form = new Microsoft.Kiota.Abstractions.MultipartBody();
            form.AddOrReplacePart("file", "image/png", photo, "mug.png");
            var picture = await client.Api.Pictures.PostAsync(form);
            await product.PutAsync(new() { Title = "Mug", Price = "5", Image = picture.Image, Category = "Cups" });
            """,
            change: """await product.PatchAsync(new() { Price = "6" });""",
            clear: """await product.PatchAsync(new() { Category = "", AdditionalData = { ["featured"] = null } });"""
        );

    [Fact]
    public async Task A_client_that_sends_null_for_unset_fields_can_create_but_never_erases()
    {
        string[] client = [await GeneratedClient.FromNSwagAsync(await ReadDocumentAsync(), CSharpJsonLibrary.SystemTextJson)];
        const string put = """await new Client(http).PutProductBySkuAsync(sku, new ProductRequest { Title = "Mug", Price = "5" });""";

        Assert.Equal("", await RunAsync(client, put + put));
        Assert.True((bool)(await admin.Http.ExpectAsync(200, "GET", Address))["visible"]!);
        var edited = await admin.Http.ExpectAsync(200, "PATCH", Address, StaffEdit);

        string[] calls =
        [
            put,
            """await new Client(http).ChangeProductBySkuAsync(sku, new ProductPatchRequest { Price = "6" });""",
            """await new Client(http).ChangeProductBySkuAsync(sku, new ProductPatchRequest { Title = "Mug", Visible = true });""",
        ];
        foreach (var call in calls)
        {
            var refusal = await RunAsync(
                client,
                $$"""try { {{call}} } catch (ApiException<HttpValidationProblemDetails> refused) { return refused.Result.Errors["body"].Single(); }"""
            );
            Assert.Contains("WhenWritingNull", refusal, StringComparison.Ordinal);
        }

        Assert.Equal(edited.ToJsonString(), (await admin.Http.ExpectAsync(200, "GET", Address)).ToJsonString());
    }

    private async Task AssertJobsAsync(string[] client, string start, string create, string change, string clear)
    {
        await RunAsync(client, start + create);
        var product = await admin.Http.ExpectAsync(200, "PATCH", Address, StaffEdit);
        Assert.True((bool)product["visible"]!);
        Assert.EndsWith(".webp", $"{product["image"]}", StringComparison.Ordinal);

        await RunAsync(client, start + change);
        product["price"] = "6.00";
        await AssertStoredAsync(product);

        await RunAsync(client, start + clear);
        product["category"] = null;
        product["featured"] = null;
        await AssertStoredAsync(product);
    }

    private async Task AssertStoredAsync(JsonNode expected)
    {
        var stored = await admin.Http.ExpectAsync(200, "GET", Address);
        expected["updatedAt"] = stored["updatedAt"]!.DeepClone();
        expected["version"] = stored["version"]!.DeepClone();
        Assert.Equal(expected.ToJsonString(), stored.ToJsonString());
    }

    private Task<string> ReadDocumentAsync() => admin.Http.GetStringAsync("/openapi/v1.json");

    private Task<string> RunAsync(string[] client, string statements) =>
        GeneratedClient.RunAsync(
            client,
            $$"""
            using System;
            using System.IO;
            using System.Linq;
            using System.Threading.Tasks;
            using Generated;

            public static class Use
            {
                public static async Task<string> RunAsync(System.Net.Http.HttpClient http)
                {
                    var sku = "{{_sku}}";
                    var photo = Convert.FromBase64String("{{Convert.ToBase64String(TestPictures.Png(40, 30, seed: 1))}}");
                    {{statements}}
                    return "";
                }
            }
            """,
            admin.Http
        );
}
