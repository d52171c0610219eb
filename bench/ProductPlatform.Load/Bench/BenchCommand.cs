using System.CommandLine;
using System.CommandLine.Parsing;
using ProductPlatform.Load.Bench.Measuring;
using ProductPlatform.Load.Bench.Results;

namespace ProductPlatform.Load.Bench;

/// <summary>The <c>bench</c> command, which <c>bench/run</c> runs.</summary>
internal static class BenchCommand
{
    internal const string LogLevelVariable = "Logging__LogLevel__Default";

    internal static Command Create()
    {
        var quick = new Option<bool>("--quick") { Description = "Uses small data and short rounds, to test only the harness." };
        var only = new Option<string>("--only")
        {
            Description = "Runs only workloads whose names contain this text.",
            DefaultValueFactory = _ => "",
        };
        var seconds = new Option<double?>("--seconds") { Description = "The duration of a round. The default is 5, or 1 with --quick." };
        var rounds = new Option<int?>("--rounds") { Description = "The number of rounds. The default is 3, or 1 with --quick." };
        var programs = new Option<string?>("--programs")
        {
            Description = "The folder of the published services. The default is the services that were built with this program.",
        };
        var results = new Option<string>("--results") { Description = "The folder for the results.", Required = true };
        var command = new Command("bench", "Runs the benchmarks and writes the results as tables.")
        {
            quick,
            only,
            seconds,
            rounds,
            programs,
            results,
        };
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                var isQuick = parse.GetValue(quick);
                var options = new BenchOptions(
                    isQuick,
                    TimeSpan.FromSeconds(parse.GetValue(seconds) ?? (isQuick ? 1 : 5)),
                    parse.GetValue(rounds) ?? (isQuick ? 1 : 3)
                )
                {
                    Only = parse.GetValue(only)!,
                    Programs = parse.GetValue(programs) is { } folder ? Path.GetFullPath(folder) : null,
                    OnProgress = step => Console.WriteLine($"{DateTime.Now:HH:mm:ss} {step}"),
                };
                return await RunAsync(
                    options,
                    CommandLine(parse, quick, only, seconds, rounds),
                    parse.GetRequiredValue(results),
                    cancellationToken
                );
            }
        );
        return command;
    }

    private static async Task<int> RunAsync(BenchOptions options, string command, string results, CancellationToken cancellationToken)
    {
        if (Environment.GetEnvironmentVariable(LogLevelVariable) is null)
            Environment.SetEnvironmentVariable(LogLevelVariable, "None");
        var run = await BenchRun.RunAsync(options, command, cancellationToken);
        var file = await ResultFiles.WriteAsync(run, results);
        Console.WriteLine(await File.ReadAllTextAsync(file, cancellationToken));
        Console.WriteLine($"Written to {file}");
        return run.Rows.Any(row => row.Error is not null) ? 1 : 0;
    }

    /// <summary>Returns the command line for <c>bench/run</c>, which adds the other options.</summary>
    private static string CommandLine(ParseResult parse, params Option[] options) =>
        string.Join(
            ' ',
            options
                .Select(option => parse.GetResult(option))
                .OfType<OptionResult>()
                .Where(result => !result.Implicit)
                .Select(result =>
                    $"{result.IdentifierToken} {string.Join(' ', result.Tokens.Select(token => Quote(token.Value)))}".TrimEnd()
                )
                .Prepend("bench/run")
        );

    private static string Quote(string text) => text.Contains(' ', StringComparison.Ordinal) ? $"'{text}'" : text;
}
