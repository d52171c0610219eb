using System.Collections.Concurrent;
using System.Diagnostics;
using System.Text.Json;
using CliWrap.Buffered;
using ProductPlatform.Fixtures.Hosts;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.Fixtures.Processes;

/// <summary>Runs commands of the workers in other processes, like an operator. The processes are reused and exit with the test process.</summary>
internal sealed class OperatorProcess
{
    private static readonly ConcurrentBag<OperatorProcess> Idle = [];

    private readonly Process _process = Process.Start(
        new ProcessStartInfo(Environment.ProcessPath is { } host && Path.GetFileNameWithoutExtension(host) == "dotnet" ? host : "dotnet")
        {
            ArgumentList = { typeof(OperatorProcess).Assembly.Location },
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
        }
    )!;

    internal static Task<BufferedCommandResult> RunAsync(Scenario scenario, string worker, params string[] arguments) =>
        RunAsync(scenario.Broker, scenario, worker, arguments);

    internal static Task<BufferedCommandResult> RunAsync(string broker, Scenario scenario, string worker, params string[] arguments) =>
        RunAsync(broker, scenario, [], worker, arguments);

    /// <param name="settings">Additional environment variables.</param>
    internal static Task<BufferedCommandResult> RunAsync(
        string broker,
        Scenario scenario,
        IEnumerable<KeyValuePair<string, string?>> settings,
        string worker,
        params string[] arguments
    ) =>
        RunAsync(
            worker,
            arguments,
            new Dictionary<string, string?>(settings)
            {
                // In Production, the database addresses would come from a secret.
                ["ASPNETCORE_ENVIRONMENT"] = "Development",
                ["ConnectionStrings__admindb"] = scenario.AdminDatabase,
                ["ConnectionStrings__maindb"] = scenario.MainDatabase,
                ["ConnectionStrings__messaging"] = broker,
                ["Internal__Secret"] = Scenario.InternalSecret,
            }
        );

    /// <param name="input">The text that the command reads from standard input.</param>
    internal static async Task<BufferedCommandResult> RunAsync(
        string worker,
        string[] arguments,
        Dictionary<string, string?> environment,
        string input = ""
    )
    {
        if (!Idle.TryTake(out var process))
            process = new OperatorProcess();
        var start = DateTimeOffset.UtcNow;
        var response = await process.SendAsync(new OperatorServer.Request(worker, arguments, PictureFolder.AddTo(environment), input));
        Idle.Add(process);
        return new BufferedCommandResult(response.ExitCode, start, DateTimeOffset.UtcNow, response.Output, response.Error);
    }

    private async Task<OperatorServer.Response> SendAsync(OperatorServer.Request request)
    {
        await _process.StandardInput.WriteLineAsync(JsonSerializer.Serialize(request));
        var response = await _process.StandardOutput.ReadLineAsync()
            ?? throw new InvalidOperationException($"The process exited during '{string.Join(' ', request.Arguments)}'.");
        return JsonSerializer.Deserialize<OperatorServer.Response>(response)!;
    }
}
