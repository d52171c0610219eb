using System.CommandLine;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.DeadLetters;
using ProductPlatform.Processes.CommandLine;

namespace ProductPlatform.Workers;

/// <summary>
/// The command <c>dead-letters list|show|replay|discard</c> for one queue. Exit code 0: the command succeeded. 1: the dead letter does not
/// exist, the broker is unavailable, or a replay has failed again or stopped early.
/// </summary>
internal static class DeadLetterCommand<TWorker>
    where TWorker : IWorker
{
    private static readonly Argument<string> IdOrNumber = new("id")
    {
        Description = "The ID of the dead letter, or its number in the list.",
    };
    private static readonly Argument<string?> Id = new("id")
    {
        Description = "The ID of the dead letter.",
        Arity = ArgumentArity.ZeroOrOne,
    };
    private static readonly Option<bool> Json = new("--json") { Description = "Print JSON." };
    private static readonly Option<bool> All = new("--all") { Description = "Select all dead letters that are in the queue now." };
    private static readonly Option<string?> Matching = new("--matching")
    {
        Description = "Select all dead letters whose ID, event or reason contains this text.",
    };
    private static readonly Option<int> Wait = new("--wait")
    {
        Description = "The maximum time to wait for the outcomes of replayed messages, in seconds.",
        DefaultValueFactory = _ => 10,
    };
    private static readonly Option<int> Skip = new("--skip")
    {
        Description = "The number of oldest dead letters to skip.",
        DefaultValueFactory = _ => 0,
    };
    private static readonly Option<int> Limit = new("--limit")
    {
        Description = "The maximum number of dead letters to list.",
        DefaultValueFactory = _ => 100,
    };

    internal static Command Create()
    {
        var replay = new Command("replay", "Sends dead letters back to the queue. Each one is processed only once.")
        {
            Id,
            All,
            Matching,
            Wait,
        };
        var discard = new Command("discard", "Deletes dead letters permanently.") { Id, All, Matching };
        foreach (var command in (Command[])[replay, discard])
        {
            command.Validators.Add(parse =>
            {
                bool[] selections = [parse.GetValue(All), parse.GetValue(Matching) is not null, parse.GetValue(Id) is not null];
                if (selections.Count(isSet => isSet) != 1)
                    parse.AddError("Specify the ID of a dead letter, --matching or --all.");
            });
        }

        return new("dead-letters", $"Lists, replays or discards the messages of '{TWorker.Queue}' that could not be processed.")
        {
            WithAction(new("list", "Lists dead letters, oldest first, without changing the queue.") { Json, Skip, Limit }, ListAsync),
            WithAction(new("show", "Shows the properties, headers and body of a dead letter.") { IdOrNumber, Json }, ShowAsync),
            WithAction(replay, (services, parse, token) => SettleAsync(services, parse, isReplay: true, token)),
            WithAction(discard, (services, parse, token) => SettleAsync(services, parse, isReplay: false, token)),
        };
    }

    private static Command WithAction(Command command, Func<IServiceProvider, ParseResult, CancellationToken, Task<int>> run) =>
        command.WithAction<TWorker>((builder, _) => builder.AddDeadLetters(), run);

    private static async Task<int> ListAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var (skip, limit) = (Math.Max(0, parse.GetValue(Skip)), Math.Max(0, parse.GetValue(Limit)));
        var page = await services.GetRequiredService<DeadLetterStore>().ListAsync(TWorker.Queue, skip, limit, cancellationToken);
        await WriteAsync(parse, parse.GetValue(Json) ? DeadLetterText.ToJson(page) : DeadLetterText.FormatTable(page, skip));
        return 0;
    }

    private static async Task<int> ShowAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var id = parse.GetRequiredValue(IdOrNumber);
        if (await services.GetRequiredService<DeadLetterStore>().FindAsync(TWorker.Queue, id, cancellationToken) is not { } found)
            return await ReportMissingAsync(services, parse, id);

        await WriteAsync(parse, parse.GetValue(Json) ? DeadLetterText.ToJson(found) : DeadLetterText.FormatContent(found));
        return 0;
    }

    private static async Task<int> SettleAsync(
        IServiceProvider services,
        ParseResult parse,
        bool isReplay,
        CancellationToken cancellationToken
    )
    {
        var (id, text) = (parse.GetValue(Id), parse.GetValue(Matching));
        var exitCode = 0;
        var count = await TWorker.SettleAsync(services, isReplay, id, text, isReplay ? ReplayAsync : DiscardAsync);
        return count == 0 && id is not null ? await ReportMissingAsync(services, parse, id) : exitCode;

        bool IsChosen(DeadLetter letter) => (id is null || letter.Id == id) && (text is null || letter.Matches(text));

        async Task<int> ReplayAsync()
        {
            var wait = TimeSpan.FromSeconds(Math.Max(0, parse.GetValue(Wait)));
            var store = services.GetRequiredService<DeadLetterStore>();
            var report = await store.ReplayAsync(TWorker.Queue, IsChosen, wait, cancellationToken);
            await WriteAsync(parse, DeadLetterText.FormatReport(report));
            exitCode = report.Problem is null && report.Count(ReplayOutcome.Failed) == 0 ? 0 : 1;
            return report.Letters.Count;
        }

        async Task<int> DiscardAsync()
        {
            var store = services.GetRequiredService<DeadLetterStore>();
            var discarded = await store.DiscardAsync(TWorker.Queue, IsChosen, cancellationToken);
            await WriteAsync(parse, $"{discarded} discarded.");
            return discarded;
        }
    }

    private static Task WriteAsync(ParseResult parse, string text) => parse.InvocationConfiguration.Output.WriteLineAsync(text);

    private static async Task<int> ReportMissingAsync(IServiceProvider services, ParseResult parse, string id)
    {
        var command = services.GetRequiredService<PrintedCommands>().Create(TWorker.Name, "dead-letters", "list");
        await parse.InvocationConfiguration.Error.WriteLineAsync(
            $"The dead letter '{UntrustedText.Printable(id)}' does not exist. To list all dead letters, run: {command}"
        );
        return 1;
    }
}
