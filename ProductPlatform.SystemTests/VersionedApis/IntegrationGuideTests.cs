using System.Text.RegularExpressions;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.VersionedApis;

/// <summary>Runs the commands of docs/integrate/examples.md in an empty shop, through the nginx of the manual.</summary>
public sealed partial class IntegrationGuideTests(VersionedApiFixture apis) : IClassFixture<VersionedApiFixture>, IDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("integration-");

    [GeneratedRegex("```sh\n(?<commands>[^`]+)```(\\s+```text\n(?<output>[^`]+)```)?")]
    private static partial Regex Example { get; }

    [Fact]
    public async Task The_commands_print_what_the_guide_shows()
    {
        Requires.Program("curl");
        Requires.Program("jq");
        var examples = Example.Matches(await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs/integrate/examples.md")));
        await using var nginx = await FrontServer.StartAsync(FrontServer.BothHosts, apis.Shop.BaseAddress, apis.Admin.BaseAddress);
        var variables = apis.Variables;
        variables["ADMIN"] = $"https://{FrontServer.AdminHost}";
        variables["SHOP"] = $"https://{FrontServer.ShopHost}";
        variables["CURL_HOME"] = nginx.ConfigureCurl();

        Assert.NotEmpty(examples);
        foreach (Match example in examples)
            Assert.Equal(example.Groups["output"].Value, await RunAsync(example, variables));

        await apis.Admin.ExpectAsync(200, "PATCH", "/api/v2/products/1", """{"description":"By the staff","price":1}""");
        var nightly = examples.Single(example => example.Value.Contains("/batch", StringComparison.Ordinal));
        Assert.Contains("unchanged", await RunAsync(nightly, variables), StringComparison.Ordinal);
        var afterSecondNight = await apis.Admin.ExpectAsync(200, "GET", "/api/v2/products/1");
        Assert.Equal("By the staff 12.50", $"{afterSecondNight["description"]} {afterSecondNight["price"]}");
    }

    private async Task<string> RunAsync(Match example, Dictionary<string, string?> variables)
    {
        var result = await Cli.Wrap(Requires.Program("bash"))
            .WithArguments(["-euo", "pipefail", "-c", example.Groups["commands"].Value])
            .WithEnvironmentVariables(variables)
            .WithWorkingDirectory(_folder.FullName)
            .ExecuteBufferedAsync();
        await apis.WaitForShopAsync();
        return result.StandardOutput;
    }

    public void Dispose() => _folder.Delete(recursive: true);
}
