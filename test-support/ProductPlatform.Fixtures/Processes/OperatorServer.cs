using System.Text.Json;

namespace ProductPlatform.Fixtures.Processes;

/// <summary>
/// The entry point of this assembly, which <see cref="OperatorProcess"/> starts. It runs commands of the workers one after another, each with
/// its own environment variables. Only the first one has to wait for the runtime and the compiler.
/// </summary>
internal static class OperatorServer
{
    internal sealed record Request(string Worker, string[] Arguments, Dictionary<string, string?> Environment, string Input);

    internal sealed record Response(int ExitCode, string Output, string Error);

    private static async Task Main()
    {
        using var requests = new StreamReader(Console.OpenStandardInput());
        await using var responses = new StreamWriter(Console.OpenStandardOutput()) { AutoFlush = true };
        while (await requests.ReadLineAsync() is { } line)
            await responses.WriteLineAsync(JsonSerializer.Serialize(await RunAsync(JsonSerializer.Deserialize<Request>(line)!)));
    }

    private static async Task<Response> RunAsync(Request request)
    {
        await using var output = new StringWriter();
        await using var error = new StringWriter();
        Console.SetIn(new StringReader(request.Input));
        Console.SetOut(output);
        Console.SetError(error);
        var previous = request.Environment.Keys.ToDictionary(name => name, Environment.GetEnvironmentVariable);
        Set(request.Environment);
        try
        {
            var exitCode = await (
                request.Worker == "Admin.Worker"
                    ? Admin.Worker.Program.Main(request.Arguments)
                    : global::Main.Worker.Program.Main(request.Arguments)
            );
            return new Response(exitCode, output.ToString(), error.ToString());
        }
        finally
        {
            Set(previous);
        }
    }

    private static void Set(Dictionary<string, string?> variables)
    {
#pragma warning disable RS0030 // This process runs no tests, and only one command at a time.
        foreach (var (name, value) in variables)
            Environment.SetEnvironmentVariable(name, value);
#pragma warning restore RS0030
    }
}
