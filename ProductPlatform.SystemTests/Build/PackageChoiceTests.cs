using System.Text.Json.Nodes;
using ProductPlatform.Hosting;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Build;

/// <summary>Tests how the first restore chooses between the packages and their stand-ins.</summary>
[Trait("Category", "Programs")]
public sealed class PackageChoiceTests : IDisposable
{
    private readonly SmallCheckout _checkout = new();

    public void Dispose() => _checkout.Dispose();

    [Fact]
    public async Task Available_packages_replace_the_choice_of_an_earlier_version()
    {
        _checkout.Write("offline/.choice", "offline\n");
        foreach (var package in SmallCheckout.PackagesWithStandIns)
            _checkout.Publish(package);

        Assert.Equal("nuget", await ChooseAsync());
    }

    [Theory]
    [InlineData(null)]
    [InlineData("0.1.0")]
    [InlineData("91.0.0")]
    public async Task One_missing_package_or_version_selects_the_stand_ins(string? servedVersion)
    {
        foreach (var package in SmallCheckout.PackagesWithStandIns.Skip(1))
            _checkout.Publish(package);
        if (servedVersion is not null)
            _checkout.Publish(SmallCheckout.PackagesWithStandIns[0], servedVersion);

        Assert.Equal("offline", await ChooseAsync());
    }

    [Fact]
    public async Task A_fresh_clone_references_the_real_packages()
    {
        _checkout.WriteProject(SmallCheckout.Project, "AWSSDK.SecretsManager");

        // An IDE evaluates the projects without running the target Restore.
        var items = await _checkout.SucceedAsync("dotnet", "msbuild", SmallCheckout.Project, "-getItem:PackageReference,ProjectReference");

        var references = JsonNode.Parse(items)!["Items"]!;
        Assert.Equal("AWSSDK.SecretsManager", $"{Assert.Single(references["PackageReference"]!.AsArray())!["Identity"]}");
        Assert.Empty(references["ProjectReference"]!.AsArray());
    }

    [Theory]
    [InlineData(SmallCheckout.Project)]
    [InlineData("ProductPlatform.sln")]
    public async Task The_first_build_uses_the_stand_in_of_a_missing_package(string entryPoint)
    {
        await _checkout.SucceedAsync("dotnet", "new", "sln", "--name", "ProductPlatform", "--format", "sln", "--no-update-check");
        await _checkout.SucceedAsync("dotnet", "sln", "add", SmallCheckout.Project);
        _checkout.WriteProject(SmallCheckout.Project, "AWSSDK.SecretsManager");
        _checkout.WriteProject("offline/AWSSDK.SecretsManager", "MySqlConnector");

        var output = await _checkout.SucceedAsync("dotnet", "build", entryPoint, "-warnaserror");

        Assert.Contains("AWSSDK.SecretsManager.dll", output, StringComparison.Ordinal);
        Assert.Equal("missing", _checkout.Choice);
    }

    [Fact]
    public async Task A_program_of_one_file_runs_before_the_choice()
    {
        _checkout.Write("hello.cs", "#:property PublishAot=false\nConsole.WriteLine(\"Hello\");\n");

        Assert.EndsWith("Hello", await _checkout.SucceedAsync("dotnet", "run", "hello.cs"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_unavailable_source_is_reported_and_no_choice_is_stored()
    {
        _checkout.UseSources(packages: $"http://127.0.0.1:{LoopbackPort.Find()}/index.json");

        var (exitCode, output) = await _checkout.RunAsync("dotnet", "restore", SmallCheckout.Project);

        Assert.Equal(1, exitCode);
        Assert.Contains("The check of the NuGet source failed", output, StringComparison.Ordinal);
        Assert.Contains("NU1301", output, StringComparison.Ordinal);
        Assert.Null(_checkout.Choice);
    }

    [Theory]
    [InlineData("", true, true)]
    [InlineData("allow", false, true)]
    [InlineData("refuse", true, false)]
    [InlineData("unknown", false, false)]
    public async Task Stand_ins_are_reported_before_an_image_is_built(string setting, bool isReported, bool continues)
    {
        Requires.Linux("shell scripts");

        // The next step of the script calls eng/version. This function ends the script there.
        var (_, output) = await _checkout.RunAsync(
            "bash",
            "-c",
            $"eng/version() {{ echo continues >&2; return 1; }}; STAND_INS={setting}; . deploy/images/build"
        );

        Assert.Equal(isReported, output.Contains("accept the stand-ins with STAND_INS=allow", StringComparison.Ordinal));
        Assert.Equal(continues, output.Contains("continues", StringComparison.Ordinal));
    }

    private async Task<string> ChooseAsync()
    {
        await _checkout.SucceedAsync("dotnet", "restore", SmallCheckout.Project);
        return await _checkout.SucceedAsync("dotnet", "msbuild", SmallCheckout.Project, "-getProperty:AspirePackages");
    }
}
