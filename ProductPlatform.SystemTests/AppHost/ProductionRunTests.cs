using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.AppHost;

/// <summary>Tests <c>./run --production</c> with generated passwords.</summary>
[Trait("Category", "Programs")]
public sealed partial class ProductionRunTests : IAsyncLifetime
{
    private readonly string _folder = Directory.CreateTempSubdirectory("productplatform-").FullName;
    private readonly Uri _admin = new($"http://localhost:{LoopbackPort.Find()}");
    private readonly Uri _shop = new($"http://localhost:{LoopbackPort.Find()}");
    private SecretsServer _aws = null!;

    public async Task InitializeAsync() => _aws = await SecretsServer.StartAsync();

    public async Task DisposeAsync()
    {
        await _aws.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    [Fact]
    public async Task Production_starts_empty_without_AWS_and_a_second_start_keeps_data_and_password()
    {
        string password;
        await using (var first = Start([], "--production"))
        {
            await first.WaitUntilReadyAsync();
            using var staff = new Visitor(_admin);
            using var shopper = new Visitor(_shop);
            Assert.Equal("[]", await staff.ReadAsync("/api/products"));
            Assert.Equal(401, await staff.StatusAsync("/api/products?visible=false"));
            Assert.Equal(302, await staff.StatusAsync(SignInLink().Match(first.Output).Value));
            await AssertAssetsAsync(staff, "/admin");
            await AssertAssetsAsync(shopper, "/");
            Assert.Equal(302, await staff.PostStatusAsync("/admin/products/add", ("title", "Kettle"), ("image", "/pictures/teapot.svg")));
            var secrets = Assert.Single(
                Directory.GetFiles(Path.Combine(_folder, "Microsoft"), "secrets.json", SearchOption.AllDirectories)
            );
            password = (string)JsonNode.Parse(await File.ReadAllTextAsync(secrets))!["Parameters:admin-password"]!;
        }

        await using var second = Start(
            new()
            {
                ["ASPNETCORE_ENVIRONMENT"] = "Production",
                ["Storefront__Address"] = "https://shop.example",
                ["Api__HiddenProductsNeedToken"] = "false",
            }
        );
        await second.WaitUntilReadyAsync();

        second.AssertShown($"{_shop.Port}, published as https://shop.example\n");

        using var returning = new Visitor(_admin);
        second.AssertShown("dotnet user-secrets list");
        Assert.Equal("/admin", await returning.SignInAsync("admin", password));
        Assert.Contains("Kettle", await returning.ReadAsync("/admin/products"), StringComparison.Ordinal);
        Assert.Equal(401, await returning.PostStatusAsync("/api/products"));
        Assert.Equal(401, await returning.StatusAsync("/api/products?visible=false"));
        Assert.Equal(0, _aws.Reads);
    }

    [Theory]
    [InlineData("Smtp__Port", "none", "admin-api has ended with exit code 1.\n  Configuration error: .*Smtp:Port")]
    [InlineData("Parameters__admin-password", "admin", "admin-migrate has ended with exit code 1.\n  .*admin-password is too weak")]
    public async Task The_console_shows_the_error_of_a_failed_service(string variable, string value, string expected)
    {
        await using var platform = Start(new() { [variable] = value }, "--production");

        await platform.WaitForOutputAsync("Ctrl-C stops");

        platform.AssertShownPattern($"The platform is not ready: {expected}");
    }

    private PlatformProcess Start(Dictionary<string, string?> environment, params string[] arguments)
    {
        // The user secrets are in this folder on every system, if the variable is set.
        environment["APPDATA"] = _folder;
        foreach (var parameter in (string[])["mysql-password", "messaging-password", "admin-password", "internal-secret"])
            environment.TryAdd($"Parameters__{parameter}", null);
        foreach (var (name, value) in _aws.ClientVariables)
            environment[name] = value;
        return PlatformProcess.Start(
            environment,
            [
                .. arguments,
                $"--DataDirectory={_folder}/data",
                $"--Ports:AdminApi={_admin.Port}",
                $"--Ports:MainApi={_shop.Port}",
                $"--Ports:Dashboard={LoopbackPort.Find()}",
            ]
        );
    }

    private static async Task AssertAssetsAsync(Visitor visitor, string page)
    {
        var assets = Assets().Matches(await visitor.ReadAsync(page));
        Assert.NotEmpty(assets);
        foreach (var path in assets.Select(asset => asset.Groups[1].Value))
        {
            // Browsers get the compressed files, which are in another folder.
            using var request = new HttpRequestMessage(HttpMethod.Get, path) { Headers = { { "Accept-Encoding", "gzip" } } };
            using var response = await visitor.Http.SendAsync(request);
            Assert.NotEmpty(await response.EnsureSuccessStatusCode().Content.ReadAsByteArrayAsync());
        }
    }

    [GeneratedRegex(@"/admin/welcome\?key=\w+")]
    private static partial Regex SignInLink();

    /// <summary>Finds styles and scripts, except <c>/hearts.css</c>, which is empty for a visitor without likes.</summary>
    [GeneratedRegex("""(?:href|src)="(?!/hearts\.css)([^"]+\.(?:css|js))["?]""")]
    private static partial Regex Assets();
}
