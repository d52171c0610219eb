using System.CommandLine;
using System.Globalization;
using System.Text.Json;
using ProductPlatform.TestEnvironment.Servers;

namespace ProductPlatform.Load.Bench.Limits;

/// <summary>Runs the limits as subcommands. The last line of their output is the result as JSON.</summary>
internal static class LimitCommand
{
    internal const string Name = "limit";

    private static string Server =>
        Environment.GetEnvironmentVariable(LimitProgram.ServerVariable)
        ?? throw new InvalidOperationException($"Set {LimitProgram.ServerVariable} to the connection string of the server.");

    internal static Command Create()
    {
        var port = new Option<int>("--port") { Required = true };
        var answer = new Option<string>("--answer-file") { Required = true };
        var http = new Command("http", "L1: sends the same response.") { port, answer };
        http.SetAction(
            (parse, cancellationToken) =>
                HttpLimit.RunAsync(parse.GetRequiredValue(port), parse.GetRequiredValue(answer), cancellationToken)
        );

        var page = new Command("page", "L4: renders a page of the same size.") { port, answer };
        page.SetAction(
            (parse, cancellationToken) =>
                PageLimit.RunAsync(parse.GetRequiredValue(port), parse.GetRequiredValue(answer), Server, cancellationToken)
        );

        var kind = new Option<RowKind>("--kind") { Required = true };
        var warmUp = new Option<double>("--warm-up") { Required = true };
        var seconds = new Option<double>("--seconds") { Required = true };
        var rows = new Command("rows", "L2: writes the same rows.") { kind, warmUp, seconds };
        rows.SetAction(async parse =>
            Print(
                await RowLimit.RunAsync(
                    parse.GetRequiredValue(kind),
                    Server,
                    TimeSpan.FromSeconds(parse.GetRequiredValue(warmUp)),
                    TimeSpan.FromSeconds(parse.GetRequiredValue(seconds))
                )
            )
        );

        var messages = new Option<int>("--messages") { Required = true };
        var queue = new Command("queue", "L3: publishes and consumes.") { messages };
        queue.SetAction(async parse => Print(await QueueLimit.RunAsync(Server, parse.GetRequiredValue(messages))));

        var bodies = new Option<string>("--bodies-file") { Required = true };
        var post = new Command("post", "L5: posts the same bodies.") { bodies };
        post.SetAction(async parse => Print(await PostLimit.RunAsync(new Uri(Server), parse.GetRequiredValue(bodies))));

        var directory = new Option<string>("--directory") { Required = true };
        var servers = new Command("servers", "Starts only the servers, with an existing data directory, and stops them.") { directory };
        servers.SetAction(async parse =>
        {
            await using var pair = await ServerPair.StartAsync(parse.GetRequiredValue(directory));
            await Console.Out.WriteLineAsync(Ready);
        });

        return new Command(Name, "Runs the programs that the platform is compared with.")
        {
            Hidden = true,
            Subcommands = { http, page, rows, queue, post, servers },
        };
    }

    /// <summary>The output of the <c>servers</c> subcommand when both servers respond.</summary>
    internal const string Ready = "The servers answer.";

    /// <summary>Formats a time in seconds as an argument.</summary>
    internal static string Seconds(TimeSpan time) => time.TotalSeconds.ToString(CultureInfo.InvariantCulture);

    private static void Print<T>(T result) => Console.WriteLine(JsonSerializer.Serialize(result));
}
