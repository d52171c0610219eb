using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.Testing;

namespace ProductPlatform.Tests.Deployment;

/// <summary>Tests the scripts of the Jenkinsfile that need no cloud.</summary>
public sealed class ScriptTests : IDisposable
{
    private readonly string _directory = Directory.CreateTempSubdirectory("productplatform-ci-").FullName;

    public void Dispose() => Directory.Delete(_directory, recursive: true);

    [Fact]
    public async Task The_upgrade_test_requires_the_last_release_in_the_clone()
    {
        Requires.Program("git");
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
            .WithEnvironmentVariables(environment => environment.Set("LAST_RELEASE", "HEAD^"))
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync();

        Assert.Equal(1, result.ExitCode);
        Assert.Contains(
            "lacks the last release (HEAD^): run 'git fetch --unshallow --tags'",
            result.StandardError,
            StringComparison.Ordinal
        );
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

        Assert.Equal("1.0.0", answer.StandardOutput.Trim());
    }

    [Fact]
    public async Task Without_a_webhook_notifications_are_only_printed()
    {
        var result = await RunAsync("notify", ["It \"works\""], ("NOTIFY_URL", null));

        Assert.Equal((0, "It \"works\"\n"), (result.ExitCode, result.StandardOutput));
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
