using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Scenarios.Upgrade;

/// <summary>The programs of a version.</summary>
/// <param name="Name">The name of the version in the report.</param>
/// <param name="Program">Returns the path of a service's program.</param>
internal sealed record ReleaseBuild(string Name, Func<string, string> Program)
{
    internal static readonly ReleaseBuild Current = new("this version", Repository.Program);

    internal static ReleaseBuild FromFolder(string folder) =>
        new("the last release", project => Repository.ReleasedProgram(folder, project));

    /// <summary>Migrates both databases to the schema of this version, as a deployment does.</summary>
    internal async Task MigrateAsync(Scenario scenario, CancellationToken cancellationToken)
    {
        await RunAsync(scenario, "Main.Worker", ["migrate"], cancellationToken);
        await RunAsync(scenario, "Admin.Worker", ["migrate"], cancellationToken);
    }

    /// <summary>Creates a superuser with the password <see cref="TestPassword.Text"/>.</summary>
    internal Task CreateSuperuserAsync(Scenario scenario, string userName, CancellationToken cancellationToken) =>
        RunAsync(
            scenario,
            "Admin.Worker",
            ["create-superuser", "--username", userName, "--email", $"{userName}@example.com", "--no-input"],
            cancellationToken
        );

    private async Task RunAsync(Scenario scenario, string worker, string[] arguments, CancellationToken cancellationToken)
    {
        var result = await Cli.Wrap("dotnet")
            .WithArguments([Program(worker), .. arguments])
            .WithWorkingDirectory(Path.GetDirectoryName(Program(worker))!)
            .WithEnvironmentVariables(
                new Dictionary<string, string?>
                {
                    ["ASPNETCORE_ENVIRONMENT"] = "Production",
                    ["SECRET_NAME"] = "",
                    ["ConnectionStrings__maindb"] = scenario.MainDatabase,
                    ["ConnectionStrings__admindb"] = scenario.AdminDatabase,
                    ["Admin__Password"] = TestPassword.Text,
                }
            )
            .WithValidation(CommandResultValidation.None)
            .ExecuteBufferedAsync(cancellationToken);
        if (result.ExitCode != 0)
        {
            throw new InvalidOperationException(
                $"{worker} {arguments[0]} of {Name} failed:\n{result.StandardOutput}{result.StandardError}"
            );
        }
    }
}
