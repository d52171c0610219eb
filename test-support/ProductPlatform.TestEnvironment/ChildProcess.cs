using CliWrap;

namespace ProductPlatform.TestEnvironment;

/// <summary>A program that runs until it is disposed. It is then interrupted, and killed if it doesn't exit within 30 seconds.</summary>
internal sealed class ChildProcess : IAsyncDisposable
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(30);

    private readonly CancellationTokenSource _stop = new();
    private readonly CancellationTokenSource _kill = new();
    private readonly CommandTask<CommandResult> _process;

    internal ChildProcess(Command command) =>
        _process = ReadOutput(command).WithValidation(CommandResultValidation.None).ExecuteAsync(_kill.Token, _stop.Token);

    internal int Id => _process.ProcessId;

    internal bool HasExited => _process.Task.IsCompleted;

    /// <summary>
    /// Reads and discards output that the caller doesn't use. Otherwise CliWrap closes the pipe, and a Go program exits with SIGPIPE when
    /// it writes.
    /// </summary>
    private static Command ReadOutput(Command command)
    {
        var discard = PipeTarget.ToStream(Stream.Null);
        if (command.StandardOutputPipe == PipeTarget.Null)
            command = command.WithStandardOutputPipe(discard);
        return command.StandardErrorPipe == PipeTarget.Null ? command.WithStandardErrorPipe(discard) : command;
    }

    /// <summary>Waits until the process exits by itself.</summary>
    internal async Task<int> WaitForExitAsync() => (await _process).ExitCode;

    public async ValueTask DisposeAsync()
    {
        await _stop.CancelAsync();
        _kill.CancelAfter(StopTimeout);
        try
        {
            await _process;
        }
        catch (OperationCanceledException)
        {
            // The process was killed.
        }

        _stop.Dispose();
        _kill.Dispose();
    }
}
