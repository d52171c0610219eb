using Aspire.Hosting;
using Aspire.Hosting.ApplicationModel;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.AppHost.Lifecycle;
using ProductPlatform.TestEnvironment;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.SystemTests.AppHost;

public sealed class ErrorLineTests
{
    /// <summary>A start deletes the ended program in the orchestrator, with its log. An exception in the console's report stops the AppHost.</summary>
    [Fact]
    public async Task The_log_of_an_ended_program_can_be_read_while_it_is_started_again()
    {
        Requires.Linux("sh");
        var builder = PartialAppHost.Create();
        var program = builder.AddExecutable("failing", "/bin/sh", "/", "-c", "echo 'error: no disk'; exit 1").Resource;
        await using var app = builder.Build();
        await app.StartAsync();
        var logs = app.Services.GetRequiredService<ResourceLoggerService>();
        HashSet<string?> lines = [];

        for (var round = 0; round < 10; round++)
        {
            await app
                .ResourceNotifications.WaitForResourceAsync(program.Name, KnownResourceStates.TerminalStates)
                .WaitAsync(Eventually.Timeout);
            var starting = app.ResourceCommands.ExecuteCommandAsync(program, KnownResourceCommands.StartCommand);
            while (!starting.IsCompleted)
                lines.Add(await ErrorLine.ReadAsync(logs, program, CancellationToken.None));
        }

        // During a start, the log can be missing in every round.
        Assert.Subset(new HashSet<string?> { null, "error: no disk" }, lines);
        await Eventually.GetAsync(() => ErrorLine.ReadAsync(logs, program, CancellationToken.None), line => line == "error: no disk");
        await app.StopAsync();
    }
}
