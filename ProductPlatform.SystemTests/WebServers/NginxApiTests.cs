using System.Net;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.WebServers;

/// <summary>Uses both APIs through deploy/nginx/productplatform.conf. <see cref="VersionedApis.IntegrationGuideTests"/> also does.</summary>
public sealed class NginxApiTests(VersionedApiFixture apis) : IDisposable, IClassFixture<VersionedApiFixture>
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("nginx-api-");

    [Theory]
    [InlineData("http2")]
    [InlineData("http1.1")]
    public async Task The_curl_commands_of_the_manual_succeed_also_with_a_photo_of_60_MB(string protocol)
    {
        Requires.Program("curl");
        var product = await apis.CreateAsync(new { title = "Kettle" });
        await apis.WaitForShopAsync();
        await File.WriteAllBytesAsync(Path.Combine(_folder.FullName, "oak-chair.jpg"), TestPictures.JpegOfMegabytes(60));
        await using var admin = AdminApp.Start(
            apis.Scenario.AdminDatabase,
            apis.Scenario.Broker,
            ("Pictures:Folder", _folder.CreateSubdirectory("pictures").FullName),
            FrontServer.Known
        );
        await using var nginx = await FrontServer.StartAsync(FrontServer.BothHosts, apis.Shop.BaseAddress, admin.ClientOptions.BaseAddress);
        var token = $"header = \"Authorization: Bearer {await admin.CreateTokenAsync("products:write")}\"";
        var curlHome = nginx.ConfigureCurl("silent", "show-error", "fail-with-body", protocol, token);
        var commands = ReadCommands(product);
        await File.WriteAllTextAsync(Path.Combine(_folder.FullName, "largest.json"), """{"items":[]}""".PadRight(16 * 1024 * 1024));
        commands.Add($"curl https://{FrontServer.AdminHost}/api/v2/products/batch --json @largest.json");

        Assert.Contains(commands, command => command.Contains("@oak-chair.jpg", StringComparison.Ordinal));
        Assert.Contains(commands, command => command.EndsWith("/like", StringComparison.Ordinal));
        foreach (var command in commands)
        {
            var result = await Cli.Wrap(Requires.Program("bash"))
                .WithArguments(["-c", command])
                .WithEnvironmentVariables(variables => variables.Set("CURL_HOME", curlHome))
                .WithWorkingDirectory(_folder.FullName)
                .WithValidation(CommandResultValidation.None)
                .ExecuteBufferedAsync();
            Assert.True(result.IsSuccess, $"{command}\n{result.StandardError}{result.StandardOutput}");
        }
    }

    [Fact]
    public async Task The_routes_for_operators_are_not_public_and_HTTP_leads_to_HTTPS()
    {
        // The services of other tests have no metrics.
        (string, string) metrics = (Scenario.DisableTelemetry.Key, "false");
        await using var admin = AdminApp.Start(apis.Scenario.AdminDatabase, apis.Scenario.Broker, metrics);
        await using var shop = MainApp.Start(apis.Scenario.MainDatabase, apis.Scenario.Broker, admin.ClientOptions.BaseAddress, metrics);
        await using var nginx = await FrontServer.StartAsync(
            FrontServer.BothHosts,
            shop.ClientOptions.BaseAddress,
            admin.ClientOptions.BaseAddress
        );
        string[] paths = ["/metrics", "/METRICS/", "/%6detrics", "/a%2Fb/../metrics", "/a%2Fb/%2e%2E/metrics", "/health"];

        await AssertPrivateAsync(shop.NewClient(), FrontServer.ShopHost, paths);
        await AssertPrivateAsync(admin.NewClient(), FrontServer.AdminHost, [.. paths, "/internal/users?count=1"]);

        async Task AssertPrivateAsync(HttpClient service, string host, string[] privatePaths)
        {
            using var direct = service;
            using var visitor = nginx.CreateVisitor(host);
            using var plain = new Visitor(nginx.PlainAddress);
            plain.Http.DefaultRequestHeaders.Host = host;
            foreach (var path in privatePaths)
            {
                Assert.Equal((path, HttpStatusCode.OK), (path, await GetUnchangedAsync(direct, path)));
                Assert.True(await GetUnchangedAsync(visitor.Http, path) is HttpStatusCode.NotFound or HttpStatusCode.BadRequest, path);
            }

            using var redirect = await plain.GetAsync("/ready?a=1");
            Assert.Equal($"https://{host}/ready?a=1", redirect.Headers.Location?.OriginalString);
            Assert.Equal(200, await visitor.StatusAsync("/ready"));
        }
    }

    public void Dispose() => _folder.Delete(recursive: true);

    private static async Task<HttpStatusCode> GetUnchangedAsync(HttpClient http, string path)
    {
        var options = new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true };
        using var response = await http.GetAsync(new Uri(http.BaseAddress!.GetLeftPart(UriPartial.Authority) + path, options));
        return response.StatusCode;
    }

    /// <summary>Returns the examples with the public hosts. The change with If-Match comes before the likes.</summary>
    private static List<string> ReadCommands(int product) =>
        [
            .. from page in new[] { "docs/integrate/api.md", "README.md" }
            from line in File.ReadLines(Path.Combine(Repository.Root, page))
            where line.StartsWith("    curl ", StringComparison.Ordinal)
            select line.Replace("/products/1/", $"/products/{product}/", StringComparison.Ordinal)
                .Replace("/products/13 ", $"/products/{product} ", StringComparison.Ordinal)
                .Replace("localhost:8000", $"https://{FrontServer.AdminHost}", StringComparison.Ordinal)
                .Replace("localhost:5000", $"https://{FrontServer.ShopHost}", StringComparison.Ordinal),
        ];
}
