namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>A process that fault tests can kill and freeze.</summary>
public interface IFaultTarget
{
    /// <summary>Starts the process again with the same port and data, and waits until it responds.</summary>
    Task StartAsync();

    /// <summary>Kills the process (SIGKILL) and waits until it has exited.</summary>
    Task KillAsync();

    /// <summary>Suspends the process (SIGSTOP) and waits until it has stopped. Its connections stay open.</summary>
    Task FreezeAsync();

    /// <summary>Resumes a suspended process (SIGCONT).</summary>
    Task ResumeAsync();
}
