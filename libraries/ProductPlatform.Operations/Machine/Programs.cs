using System.ComponentModel;
using System.Diagnostics;
using System.Text;

namespace ProductPlatform.Operations.Machine;

/// <summary>The two ways to run another program: with captured output, or on the console. Failures become messages for the operator.</summary>
public static class Programs
{
    private const int ShownLines = 15;

    /// <summary>Returns the standard output, unless the command sends it elsewhere.</summary>
    /// <param name="warnings">Receives the standard error output of a program that succeeds.</param>
    /// <exception cref="OperationException">The program has failed. The message has the end of its output.</exception>
    public static async Task<string> RunAsync(this Command command, CancellationToken cancellationToken, TextWriter? warnings = null)
    {
        var (output, errors) = (new StringBuilder(), new StringBuilder());
        try
        {
            var result = await command
                .WithStandardOutputPipe(
                    command.StandardOutputPipe == PipeTarget.Null ? PipeTarget.ToStringBuilder(output) : command.StandardOutputPipe
                )
                .WithStandardErrorPipe(PipeTarget.ToStringBuilder(errors))
                .WithValidation(CommandResultValidation.None)
                .ExecuteAsync(cancellationToken);
            // Ctrl-C also ends the program, which isn't its failure.
            cancellationToken.ThrowIfCancellationRequested();
            if (!result.IsSuccess)
            {
                throw new OperationException(
                    $"'{GetName(command)}' has failed with exit code {result.ExitCode}:\n{GetEnd($"{output}\n{errors}")}"
                );
            }
        }
        catch (Win32Exception exception)
        {
            throw CreateStartFailure(command, exception);
        }

        if (warnings is not null)
            await warnings.WriteAsync(errors, cancellationToken);
        return output.ToString().Trim();
    }

    /// <summary>Like <see cref="RunAsync"/>, but returns null if the program is missing or has failed.</summary>
    public static async Task<string?> TryRunAsync(this Command command, CancellationToken cancellationToken)
    {
        try
        {
            return await command.RunAsync(cancellationToken);
        }
        catch (OperationException)
        {
            return null;
        }
    }

    /// <summary>Runs a program with the input and the output of this process, and returns its exit code.</summary>
    /// <param name="cancellationToken">Kills the program.</param>
    /// <exception cref="OperationException">The program can't be started.</exception>
    public static async Task<int> RunOnConsoleAsync(this Command command, CancellationToken cancellationToken = default)
    {
        // CliWrap always redirects the streams, and a program needs the terminal to ask for a password.
        var start = new ProcessStartInfo(command.TargetFilePath, command.Arguments)
        {
            WorkingDirectory = command.WorkingDirPath,
            UserName = command.Credentials.UserName,
        };
        foreach (var (name, value) in command.EnvironmentVariables)
        {
            if (value is null)
                start.Environment.Remove(name);
            else
                start.Environment[name] = value;
        }

        try
        {
            using var process = Process.Start(start)!;
            await using (cancellationToken.Register(process.Kill))
                await process.WaitForExitAsync(CancellationToken.None);
            return process.ExitCode;
        }
        catch (Win32Exception exception)
        {
            throw CreateStartFailure(command, exception);
        }
    }

    /// <summary>Returns the last lines of an output, indented and without stack traces.</summary>
    public static string GetEnd(string text) =>
        string.Join(
            '\n',
            text.Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
                .Where(line => !line.StartsWith("at ", StringComparison.Ordinal))
                .TakeLast(ShownLines)
                .Select(line => $"  {line}")
        );

    /// <summary>Returns the name of the program with its subcommands.</summary>
    private static string GetName(Command command)
    {
        var verbs = command.Arguments.Split(' ').Take(2).TakeWhile(word => word is [>= 'a' and <= 'z', ..]);
        return string.Join(' ', verbs.Prepend(Path.GetFileName(command.TargetFilePath)));
    }

    private static OperationException CreateStartFailure(Command command, Win32Exception exception) =>
        new($"'{GetName(command)}' cannot be started: {exception.GetBaseException().Message}", exception);
}
