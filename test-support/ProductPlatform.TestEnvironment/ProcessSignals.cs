using System.ComponentModel;
using System.Runtime.InteropServices;

namespace ProductPlatform.TestEnvironment;

/// <summary>Signal numbers on Linux.</summary>
public enum ProcessSignal
{
    HangUp = 1,
    Interrupt = 2,
    Kill = 9,
    Terminate = 15,
    Continue = 18,
    Stop = 19,
}

/// <summary>Sends signals to processes. A process that has already exited is ignored.</summary>
internal static partial class ProcessSignals
{
    private const int NoSuchProcess = 3;

    /// <exception cref="Win32Exception">The process belongs to another user.</exception>
    internal static void Send(int processId, ProcessSignal signal)
    {
        Requires.Linux("process signals");
        if (Kill(processId, (int)signal) != 0 && Marshal.GetLastPInvokeError() is not NoSuchProcess and var error)
            throw new Win32Exception(error);
    }

    /// <summary>Sends SIGSTOP and waits for its effect. All threads continue until the thread that receives the signal is scheduled.</summary>
    internal static Task FreezeAsync(int processId)
    {
        Send(processId, ProcessSignal.Stop);
        return Eventually.IsTrueAsync(() => Task.FromResult(IsStopped(processId)), $"all threads of process {processId} are stopped");
    }

    private static bool IsStopped(int processId)
    {
        var threads = $"/proc/{processId}/task";
        try
        {
            // The state follows the name, which is in parentheses. T is stopped, and Z has exited.
            return Directory
                .EnumerateDirectories(threads)
                .Select(thread => File.ReadAllText(Path.Combine(thread, "stat")))
                .All(stat => stat[stat.LastIndexOf(')') + 2] is 'T' or 'Z');
        }
        catch (IOException)
        {
            // A thread or the whole process has exited.
            return !Directory.Exists(threads);
        }
    }

    [LibraryImport("libc", EntryPoint = "kill", SetLastError = true)]
    private static partial int Kill(int processId, int signal);
}
