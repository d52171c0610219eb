using System.Text.Json;
using CliWrap;
using CliWrap.Buffered;
using ProductPlatform.TestEnvironment;

namespace ProductPlatform.SystemTests.Interop;

/// <summary>Runs a producer or consumer of the Python services with pika.</summary>
internal static class PythonProcess
{
    /// <summary>Creates an event for a queue.</summary>
    internal static object Message(string queue, string name, object body) =>
        new
        {
            queue,
            @event = name,
            body,
        };

    internal static Task ProduceAsync(string broker, params object[] messages) => ProduceAsync(broker, "", messages);

    /// <summary>Declares the queues first with pika's defaults: not durable and without arguments.</summary>
    internal static Task DeclareAndProduceAsync(string broker, params object[] messages) => ProduceAsync(broker, "declare", messages);

    /// <summary>Reads this number of messages and returns a line for each.</summary>
    internal static Task<string[]> ConsumeAsync(string broker, string queue, int count) => ConsumeAsync(broker, queue, count, "");

    internal static Task<string[]> DeclareAndConsumeAsync(string broker, string queue, int count) =>
        ConsumeAsync(broker, queue, count, "declare");

    private static async Task ProduceAsync(string broker, string option, object[] messages) =>
        await Python("producer.py", broker, option)
            .WithStandardInputPipe(PipeSource.FromString(string.Join('\n', messages.Select(message => JsonSerializer.Serialize(message)))))
            .ExecuteBufferedAsync();

    private static async Task<string[]> ConsumeAsync(string broker, string queue, int count, string option)
    {
        var result = await Python("consumer.py", broker, queue, $"{count}", option).ExecuteBufferedAsync();
        return result.StandardOutput.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Uses Debian's interpreter, because another one in PATH would not find Debian's pika.</summary>
    private static Command Python(string script, params string[] arguments)
    {
        var python = Requires.Program("/usr/bin/python3");
        if (!Directory.Exists("/usr/lib/python3/dist-packages/pika"))
            throw Requires.NotInstalled("pika");

        return Cli.Wrap(python).WithArguments([Path.Combine(AppContext.BaseDirectory, "Interop", script), .. arguments]);
    }
}
