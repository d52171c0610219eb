namespace ProductPlatform.Server.Machine;

/// <summary>Creates the commands for programs of the system, with English output that can be parsed.</summary>
internal static class Tool
{
    public static Command Create(string program, params IEnumerable<string> arguments) =>
        Cli.Wrap(program)
            .WithArguments(arguments)
            .WithWorkingDirectory("/")
            .WithEnvironmentVariables(variables =>
                variables
                    .Set("LC_ALL", "C.UTF-8")
                    .Set("DEBIAN_FRONTEND", "noninteractive")
                    // Otherwise, Ubuntu restarts the services of other sites after a package was installed.
                    .Set("NEEDRESTART_SUSPEND", "1")
            );
}
