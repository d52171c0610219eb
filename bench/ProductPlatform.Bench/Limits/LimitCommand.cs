using System.CommandLine;
using System.Globalization;
using System.Text.Json;

namespace ProductPlatform.Bench.Limits;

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

        return new Command(Name, "Runs the programs that the platform is compared with.")
        {
            Hidden = true,
            Subcommands = { http, page, rows },
        };
    }

    /// <summary>Formats a time in seconds as an argument.</summary>
    internal static string Seconds(TimeSpan time) => time.TotalSeconds.ToString(CultureInfo.InvariantCulture);

    private static void Print<T>(T result) => Console.WriteLine(JsonSerializer.Serialize(result));
}
