namespace ProductPlatform.Server.Platform;

/// <summary>Runs a command of a worker on this console, such as <c>productplatform admin-worker dead-letters list</c>.</summary>
internal static class OperatorCommand
{
    /// <summary>The variables of the operator that <c>create-superuser</c>, <c>change-password</c> and <c>import</c> read.</summary>
    private static readonly string[] InputPrefixes = ["Admin__", "ConnectionStrings__"];

    public static Task<int> RunAsync(InstalledPlatform platform, Service worker, string[] arguments)
    {
        // Without a command, the program would start a second worker.
        if (arguments is not ([[>= 'a' and <= 'z', ..], ..] or ["--help" or "--version"]))
            throw new OperationException($"A command must follow {worker.Name}; 'sudo productplatform {worker.Name} --help' lists them.");

        // The value null removes a variable of the operator. The inputs stay, unless the settings replace them.
        var program = platform.GetProgram(worker);
        var variables = program.EnvironmentVariables.Where(variable => variable.Value is not null || !IsInput(variable.Key));
        return program.WithArguments(arguments).WithEnvironmentVariables(variables.ToDictionary()).RunOnConsoleAsync();
    }

    private static bool IsInput(string variable) => InputPrefixes.Any(prefix => variable.StartsWith(prefix, StringComparison.Ordinal));
}
