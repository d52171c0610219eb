using System.Collections;
using System.Diagnostics;

namespace ProductPlatform.Server.Platform;

/// <summary>Runs a command of a worker on this console, such as <c>productplatform admin-worker dead-letters list</c>.</summary>
internal static class OperatorCommand
{
    /// <summary>The variables of the operator that <c>create-superuser</c>, <c>change-password</c> and <c>import</c> read.</summary>
    private static readonly string[] InputPrefixes = ["Admin__", "ConnectionStrings__"];

    public static async Task<int> RunAsync(InstalledPlatform platform, Service worker, string[] arguments)
    {
        // Without a command, the program would start a second worker.
        if (arguments is not ([[>= 'a' and <= 'z', ..], ..] or ["--help"]))
            throw new OperationException($"A command must follow {worker.Name}; 'productplatform {worker.Name} --help' lists them.");

        var program = platform.GetProgram(worker);
        var start = new ProcessStartInfo(program.TargetFilePath, arguments)
        {
            WorkingDirectory = program.WorkingDirPath,
            UserName = InstalledPlatform.User,
        };
        start.Environment.Clear();
        foreach (DictionaryEntry variable in Environment.GetEnvironmentVariables())
        {
            var name = (string)variable.Key;
            if (name is "PATH" or "TERM" || InputPrefixes.Any(prefix => name.StartsWith(prefix, StringComparison.Ordinal)))
                start.Environment[name] = (string?)variable.Value;
        }

        foreach (var (name, value) in program.EnvironmentVariables.Where(variable => variable.Value is not null))
            start.Environment[name] = value;

        using var process = Process.Start(start)!;
        await process.WaitForExitAsync();
        return process.ExitCode;
    }
}
