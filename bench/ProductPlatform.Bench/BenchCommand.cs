using System.CommandLine;
using System.CommandLine.Parsing;
using ProductPlatform.Bench.Limits;
using ProductPlatform.Bench.Measuring;
using ProductPlatform.Bench.Results;

namespace ProductPlatform.Bench;

/// <summary>The command that <c>bench/run</c> runs.</summary>
internal static class BenchCommand
{
    private const string LogLevelVariable = "Logging__LogLevel__Default";

    internal static RootCommand Create()
    {
        var quick = new Option<bool>("--quick") { Description = "Uses small data and short rounds, to test only the harness." };
        var only = new Option<string>("--only")
        {
            Description = "Runs only workloads whose names contain this text.",
            DefaultValueFactory = _ => "",
        };
        var goals = new Option<bool>("--goals") { Description = "Runs only workloads that have a goal." };
        var against = new Option<string?>("--against")
        {
            Description = "Compares the services with those of a release, given as its commit. This has its own workloads and goals.",
        };
        var seconds = new Option<double?>("--seconds")
        {
            Description = "The duration of a round. The default is 3 with --against, 8 for a goal, and otherwise 2.",
        };
        var rounds = new Option<int?>("--rounds") { Description = "The number of rounds. The default is 5 for a goal, and otherwise 3." };
        var programs = new Option<string?>("--programs")
        {
            Description = "The folder of an unpacked archive. The default is the services that were built with this program.",
        };
        var results = new Option<string>("--results")
        {
            Description = "The file for the results.",
            DefaultValueFactory = _ => "artifacts/bench-results.md",
        };
        var command = new RootCommand("Runs the benchmarks and writes the results as tables.")
        {
            quick,
            only,
            goals,
            against,
            seconds,
            rounds,
            programs,
            results,
            LimitCommand.Create(),
        };
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                var round = parse.GetValue(seconds) is { } chosen ? TimeSpan.FromSeconds(chosen) : (TimeSpan?)null;
                var options = new BenchOptions(parse.GetValue(quick), round, parse.GetValue(rounds))
                {
                    Only = parse.GetValue(only)!,
                    OnlyGoals = parse.GetValue(goals),
                    Against = parse.GetValue(against),
                    Programs = parse.GetValue(programs) is { } folder ? Path.GetFullPath(folder) : null,
                    OnProgress = step => Console.WriteLine($"{DateTime.Now:HH:mm:ss} {step}"),
                };
                return await RunAsync(
                    options,
                    CommandLine(parse, quick, only, goals, against, seconds, rounds),
                    parse.GetRequiredValue(results),
                    cancellationToken
                );
            }
        );
        return command;
    }

    private static async Task<int> RunAsync(BenchOptions options, string command, string results, CancellationToken cancellationToken)
    {
        var workloads = BenchRun.SelectWorkloads(options);
        if (workloads.Count == 0)
        {
            var kind = options.OnlyGoals ? "workload with a goal" : "workload";
            await Console.Error.WriteLineAsync(
                $"No {kind} has '{options.Only}' in its name. The file bench/README.md lists the workloads.",
                CancellationToken.None
            );
            return 1;
        }

        if (Environment.GetEnvironmentVariable(LogLevelVariable) is null)
            Environment.SetEnvironmentVariable(LogLevelVariable, "None");
        var run = await BenchRun.RunAsync(workloads, options, command, cancellationToken);
        var tables = Markdown.Write(run);
        Console.WriteLine(tables);
        Directory.CreateDirectory(Path.GetDirectoryName(Path.GetFullPath(results))!);
        await File.WriteAllTextAsync(results, tables, cancellationToken);
        Console.WriteLine($"Written to {results}");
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
