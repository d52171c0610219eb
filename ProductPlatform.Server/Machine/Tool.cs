namespace ProductPlatform.Server.Machine;

/// <summary>Runs programs of the system, with English output that can be parsed.</summary>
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

    /// <returns>The standard output.</returns>
    /// <exception cref="OperationException">The program has failed.</exception>
    public static Task<string> RunAsync(string program, IEnumerable<string> arguments, CancellationToken cancellationToken) =>
        Create(program, arguments).RunAsync(cancellationToken);

    /// <returns>The standard output; null if the program is missing or has failed.</returns>
    public static async Task<string?> TryRunAsync(string program, IEnumerable<string> arguments, CancellationToken cancellationToken)
    {
        try
        {
            return await RunAsync(program, arguments, cancellationToken);
        }
        catch (OperationException)
        {
            return null;
        }
    }
}
