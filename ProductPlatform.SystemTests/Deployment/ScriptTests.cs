using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Operations;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Deployment;

/// <summary>Tests the scripts of the Jenkinsfile that need no cloud.</summary>
public sealed class ScriptTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-ci-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task The_upgrade_test_requires_the_last_release_in_the_clone()
    {
        Requires.Program("git");
        Requires.Program("flock");
        var (origin, clone) = (Path.Combine(_directory, "origin"), Path.Combine(_directory, "clone"));
        Directory.CreateDirectory(Path.Combine(origin, "eng"));
        foreach (var file in (string[])["test-upgrade", "dotnet"])
            File.Copy(Path.Combine(Deployments.Folder, "..", "eng", file), Path.Combine(origin, "eng", file));
        await GitAsync("init", "--quiet", origin);
        await GitAsync("-C", origin, "add", ".");
        await GitAsync("-C", origin, "commit", "--quiet", "--message", "Release");
        await GitAsync("-C", origin, "commit", "--quiet", "--allow-empty", "--message", "Change");
        await GitAsync("clone", "--quiet", "--depth", "1", $"file://{origin}", clone);

        var result = await Cli.Wrap(Requires.Program("bash"))
            .WithArguments([Path.Combine(clone, "eng", "test-upgrade")])
            .WithEnvironmentVariables(environment => environment.Set("LAST_RELEASE", "HEAD^").Set("XDG_CACHE_HOME", _directory))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal(1, result.ExitCode);
        Assert.Contains("lacks the release HEAD^: run 'git fetch --unshallow --tags'", result.StandardError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_build_fails_if_images_cannot_be_scanned()
    {
        var result = await RunAsync("scan-image", ["any"], ("PATH", _directory));

        Assert.NotEqual(0, result.ExitCode);
        Assert.Contains("trivy is not installed", result.StandardError, StringComparison.Ordinal);
    }

    [Fact]
    public async Task The_build_fails_if_images_have_vulnerabilities()
    {
        await File.WriteAllTextAsync(Path.Combine(_directory, "trivy"), "#!/bin/sh\nfor last; do :; done\n[ \"$last\" != vulnerable ]\n");
        await Cli.Wrap(Requires.Program("chmod")).WithArguments(["+x", Path.Combine(_directory, "trivy")]).ExecuteAsync();

        Assert.Equal(0, (await RunAsync("scan-image", ["good", "better"], ("PATH", $"{_directory}:/usr/bin:/bin"))).ExitCode);
        Assert.NotEqual(0, (await RunAsync("scan-image", ["vulnerable", "good"], ("PATH", $"{_directory}:/usr/bin:/bin"))).ExitCode);
    }

    [Fact]
    public async Task The_image_tag_does_not_change_the_version_of_the_build()
    {
        var project = Path.Combine(Deployments.Folder, "..", "Main.Api", "Main.Api.csproj");

        var answer = await Cli.Wrap("dotnet")
            .WithArguments(["msbuild", project, "-getProperty:Version"])
            .WithEnvironmentVariables(variables => variables.Set("VERSION", "88a53c2"))
            .ExecuteBufferedAsync();

        Assert.Equal(PlatformVersion.Text.Split('+')[0], answer.StandardOutput.Trim());
    }

    [Fact]
    public async Task Without_a_webhook_notifications_are_only_printed()
    {
        var result = await RunAsync("notify", ["It \"works\""], ("NOTIFY_URL", null));

        Assert.Equal((0, "It \"works\"\n"), (result.ExitCode, result.StandardOutput));
    }

    [Theory]
    [InlineData("Admin.Data", "admin-api admin-worker")]
    [InlineData("libraries/ProductPlatform.Web", "admin-api main-api")]
    [InlineData("docs", "")]
    [InlineData("docs/guide", "admin-api")]
    [InlineData("ProductPlatform.UnitTests", "")]
    [InlineData("deploy/images", "admin-api admin-worker main-api main-worker")]
    public async Task A_change_affects_the_images_that_contain_its_folder(string folder, string images)
    {
        Requires.Program("git");
        await GitAsync("init", "--quiet");
        await GitAsync("commit", "--quiet", "--allow-empty", "--message", "Release");
        Directory.CreateDirectory(Path.Combine(_directory, folder));
        await File.WriteAllTextAsync(Path.Combine(_directory, folder, "file"), "");
        await GitAsync("add", ".");
        await GitAsync("commit", "--quiet", "--message", "Change");

        var result = await RunAsync("changed-images", ["HEAD^"]);

        // A team's own services are always among them.
        var builtIn = result.StandardOutput.Split('\n').Intersect(Service.All.Select(service => service.Name));
        Assert.Equal((0, images), (result.ExitCode, string.Join(' ', builtIn)));
    }

    [Fact]
    public async Task The_scripts_of_an_operator_pass_their_own_tests()
    {
        foreach (var program in (string[])["python3", "openssl", "git"])
            Requires.Program(program);

        var result = await RunAsync("test-scripts", [], ("REQUIRE_DEPLOY_TESTS", null));

        Assert.True(result.IsSuccess, result.StandardError);
    }

    [Theory]
    [InlineData("maindb")]
    [InlineData("admindb")]
    [InlineData("mysql-root-password")]
    public async Task A_database_password_satisfies_the_default_policy_of_MySQL(string secret)
    {
        await CopyMakeSecrets().ExecuteBufferedAsync();

        var password = (await File.ReadAllTextAsync(Path.Combine(_directory, "secrets", secret))).Split("Password=")[^1].Trim();
        Assert.All(["[a-z]", "[A-Z]", "[0-9]", "[^a-zA-Z0-9]", "[0-9a-f]{48}"], pattern => Assert.Matches(pattern, password));
    }

    [Fact]
    public async Task A_published_program_has_the_notices_of_its_picture_libraries()
    {
        await Cli.Wrap("dotnet")
            .WithArguments(["msbuild", Path.Combine(Repository.Root, "Admin.Api"), "-t:PublishLicenses", $"-p:PublishDir={_directory}/"])
            .ExecuteBufferedAsync();

        var files = string.Join('\n', Directory.GetFiles(Path.Combine(_directory, "licenses"), "*", SearchOption.AllDirectories));
        Assert.Matches("netvips.native.*THIRD-PARTY-NOTICES.md", files);
        Assert.Matches("magick.net.*Notice.txt", files);
        Assert.Contains("LGPL-3.txt", files, StringComparison.Ordinal);
    }

    private Command CopyMakeSecrets()
    {
        Requires.Program("openssl");
        Directory.CreateDirectory(Path.Combine(_directory, "messaging"));
        foreach (var file in (string[])["make-secrets", "list-services", "services.txt", "messaging/definitions.json"])
        {
            File.Copy(Path.Combine(Deployments.Folder, file), Path.Combine(_directory, file));
        }

        return Cli.Wrap(Requires.Program("bash")).WithArguments([Path.Combine(_directory, "make-secrets")]);
    }

    private Task<BufferedCommandResult> RunAsync(string script, string[] arguments, params (string Name, string? Value)[] environment) =>
        Cli.Wrap(Requires.Program("bash"))
            .WithArguments([Path.Combine(Deployments.Folder, "ci", script), .. arguments])
            .WithWorkingDirectory(_directory)
            .WithEnvironmentVariables(environment.ToDictionary(variable => variable.Name, variable => variable.Value))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync()
            .Task;

    private async Task GitAsync(params string[] arguments) =>
        await Cli.Wrap("git")
            .WithArguments(["-c", "user.name=Test", "-c", "user.email=test@example.org", .. arguments])
            .WithWorkingDirectory(_directory)
            .ExecuteBufferedAsync();
}
