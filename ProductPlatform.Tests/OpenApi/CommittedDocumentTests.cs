using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Tests.OpenApi;

/// <summary>Tests that <c>docs/openapi</c> has the documents that the APIs serve. With <c>UPDATE_OPENAPI=1</c>, it rewrites them.</summary>
public sealed class CommittedDocumentTests(DescriptionFixture apis) : IClassFixture<DescriptionFixture>
{
    private static readonly JsonSerializerOptions Readable = new()
    {
        WriteIndented = true,
        NewLine = "\n",
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    [Theory]
    [InlineData("Admin", "docs/openapi/admin.json", "http://localhost:8000")]
    [InlineData("Main", "docs/openapi/main.json", "http://localhost:5000")]
    public async Task The_committed_document_is_the_one_that_the_API_serves(string api, string path, string defaultAddress)
    {
        var file = Path.Combine(Repository.Root, path);
        // On Windows, the descriptions from XML comments have other line breaks.
        var served = JsonNode.Parse((await apis.ReadAsync(api)).Replace(@"\r\n", @"\n", StringComparison.Ordinal))!;
        // The port of the test's server differs in each run.
        served["servers"] = new JsonArray(new JsonObject { ["url"] = defaultAddress });

        if (Environment.GetEnvironmentVariable("UPDATE_OPENAPI") == "1")
            await File.WriteAllTextAsync(file, served.ToJsonString(Readable) + "\n");

        Assert.True(
            JsonNode.DeepEquals(served, JsonNode.Parse(await File.ReadAllTextAsync(file))),
            $"{path} is outdated. Run 'UPDATE_OPENAPI=1 ./test --filter CommittedDocument', and review the changes with 'git diff'."
        );
    }
}
