using System.Diagnostics;
using System.Globalization;
using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using ProductPlatform.Hosting.MySql;
using ProductPlatform.Hosting.RabbitMq;

namespace ProductPlatform.TestEnvironment.Servers;

/// <summary>Stops, kills, freezes and restarts a server or a service.</summary>
public sealed class ServerControl : IFaultTarget
{
    private static readonly TimeSpan CommandTimeout = TimeSpan.FromSeconds(120);

    private readonly DistributedApplication _app;
    private readonly IResource _resource;
    private bool _ended;
    private bool _frozen;

    internal ServerControl(DistributedApplication app, IResource resource) => (_app, _resource) = (app, resource);

    /// <summary>Shuts the server down.</summary>
    public async Task StopAsync()
    {
        await CommandAsync(KnownResourceCommands.StopCommand);
        await WaitForExitAsync();
    }

    /// <summary>Starts the server again with the same port and data, and waits until it responds.</summary>
    public async Task StartAsync()
    {
        await CommandAsync(KnownResourceCommands.StartCommand);
        _ended = false;
        // The newest state can still be the previous exit.
        await _app.ResourceNotifications.WaitForResourceAsync(_resource.Name, KnownResourceStates.Running).WaitAsync(CommandTimeout);
        await WaitUntilReadyAsync();
    }

    /// <summary>Kills the server (SIGKILL).</summary>
    public async Task KillAsync()
    {
        using (var process = Process.GetProcessById(await ReadProcessIdAsync()))
            process.Kill();
        await WaitForExitAsync();
    }

    /// <summary>Kills the broker, deletes its data and starts it again. It then has only the default virtual host, without queues.</summary>
    public async Task ReplaceWithEmptyAsync()
    {
        if (_resource is not NativeRabbitMqResource broker)
            throw new NotSupportedException($"{_resource.Name} is not a native broker.");

        await KillAsync();
        var data = new DirectoryInfo(Path.Combine(Path.GetDirectoryName(broker.Files.PidFile)!, "data"));
        data.Delete(recursive: true);
        data.Create();
        await StartAsync();
    }

    /// <summary>Suspends the server (SIGSTOP). Its connections stay open.</summary>
    public async Task FreezeAsync()
    {
        _frozen = true;
        await ProcessSignals.FreezeAsync(await ReadProcessIdAsync());
    }

    /// <summary>Resumes the server if it is suspended.</summary>
    public async Task ResumeAsync()
    {
        if (!_frozen)
            return;
        ProcessSignals.Send(await ReadProcessIdAsync(), ProcessSignal.Continue);
        _frozen = false;
    }

    /// <summary>Resumes or restarts the server if a failed test has left it suspended or stopped.</summary>
    internal async Task RestoreAsync()
    {
        await ResumeAsync();
        if (_ended)
            await StartAsync();
    }

    internal Task WaitUntilReadyAsync(TimeSpan? timeout = null) =>
        _app
            .ResourceNotifications.WaitForResourceHealthyAsync(_resource.Name, WaitBehavior.StopOnResourceUnavailable)
            .WaitAsync(timeout ?? CommandTimeout);

    private async Task WaitForExitAsync()
    {
        _ended = true;
        await _app.ResourceNotifications.WaitForResourceAsync(_resource.Name, KnownResourceStates.TerminalStates).WaitAsync(CommandTimeout);
    }

    private async Task CommandAsync(string command)
    {
        var result = await _app.ResourceCommands.ExecuteCommandAsync(_resource, command).WaitAsync(CommandTimeout);
        if (!result.Success)
            throw new InvalidOperationException($"{command} of {_resource.Name} failed: {result.Message}");
    }

    private async Task<int> ReadProcessIdAsync()
    {
        if (_resource is ProjectResource && _app.ResourceNotifications.TryGetCurrentState(_resource.Name, out var state))
        {
            var id = state.Snapshot.Properties.Single(property => property.Name == "executable.pid").Value;
            return Convert.ToInt32(id, CultureInfo.InvariantCulture);
        }

        var pidFile = _resource switch
        {
            NativeMySqlResource mySql => mySql.Files.PidFile,
            NativeRabbitMqResource broker => broker.Files.PidFile,
            _ => throw new NotSupportedException($"{_resource.Name} is not a native server."),
        };
        return int.Parse(await File.ReadAllTextAsync(pidFile), CultureInfo.InvariantCulture);
    }
}
