using System.ComponentModel;
using System.Text;

namespace ProductPlatform.Operations.Machine;

/// <summary>Runs other programs, and turns their failures into messages for the operator.</summary>
public static class Programs
{
    private const int ShownLines = 15;

    /// <summary>Returns the standard output, unless the command sends it elsewhere.</summary>
    /// <param name="warnings">Receives the standard error output of a program that succeeds.</param>
    /// <exception cref="OperationException">The program has failed. The message has the end of its output.</exception>
    public static async Task<string> RunAsync(this Command command, CancellationToken cancellationToken, TextWriter? warnings = null)
    {
        var (output, errors) = (new StringBuilder(), new StringBuilder());
        var verbs = command.Arguments.Split(' ').Take(2).TakeWhile(word => word is [>= 'a' and <= 'z', ..]);
        var name = string.Join(' ', verbs.Prepend(Path.GetFileName(command.TargetFilePath)));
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
                throw new OperationException($"'{name}' has failed with exit code {result.ExitCode}:\n{GetEnd($"{output}\n{errors}")}");
        }
        catch (Win32Exception exception)
        {
            throw new OperationException($"'{name}' cannot be started: {exception.GetBaseException().Message}", exception);
        }

        if (warnings is not null)
            await warnings.WriteAsync(errors, cancellationToken);
        return output.ToString().Trim();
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
}
