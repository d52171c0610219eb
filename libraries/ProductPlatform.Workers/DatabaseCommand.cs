using System.CommandLine;
using System.Data.Common;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.EntityFrameworkCore.Migrations;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using ProductPlatform.Database.Catalogue;
using ProductPlatform.Database.Dumps;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;

namespace ProductPlatform.Workers;

/// <summary>
/// Creates the command <c>database</c>, with which backups read and replace the worker's database. They thereby use the credentials, the
/// hosts and the TLS settings of the worker.
/// </summary>
public static class DatabaseCommand
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    private static readonly Option<bool> Replace = new("--replace")
    {
        Description = "Replaces the existing tables. They stay if the dump is refused. Stop all services first.",
    };
    private static readonly Option<bool> NoCommit = new("--no-commit")
    {
        Description = "Keeps the previous tables and the waiting messages until 'commit' or 'rollback'.",
    };
    private static readonly Option<bool> DropDamaged = new("--drop-damaged")
    {
        Description = "First deletes the tables that the server reports as damaged.",
    };

    private static readonly Option<string> Connection = new("--connection")
    {
        Description = "Uses a further database instead of the worker's own, by the name of its connection string.",
        Recursive = true,
    };

    private static readonly Option<string[]> Queues = new("--queue")
    {
        Description = "With --connection, a queue of that database's service. You can repeat it.",
        Recursive = true,
    };

    /// <param name="connectionName">The name of the worker's own connection string.</param>
    public static Command Create<TWorker, TContext>(string connectionName)
        where TWorker : IWorker
        where TContext : DbContext
    {
        return new Command("database", "Reads or replaces the whole database. The commands 'backup' and 'restore' use it.")
        {
            Connection,
            Queues,
            CreateAction("connect", "Only tests the connection.", (_, _, _, _) => Task.CompletedTask),
            CreateAction("rows", "Prints the number of rows of each table as JSON.", async (_, _, connection, token) =>
                await PrintAsync(await DatabaseTables.CountRowsAsync(connection, token))
            ),
            CreateAction(
                "has-data",
                "Prints true if the database has more than that of a new installation, otherwise false.",
                async (_, parse, connection, token) => await PrintAsync(await HasDataAsync(connection, IsOwn(parse), token))
            ),
            CreateAction(
                "is-unfinished",
                "Prints true between the beginning of 'load' and its 'commit' or 'rollback', otherwise false.",
                async (_, _, connection, token) => await PrintAsync(await new KeptTables(connection).ExistAsync(token))
            ),
            CreateAction(
                "is-in-use",
                "Prints true if another connection of this account has used the database in the last minute, otherwise false.",
                async (_, _, connection, token) => await PrintAsync(await DatabaseTables.IsInUseAsync(connection, token))
            ),
            CreateAction("dump", "Prints a snapshot of all tables as SQL.", (_, parse, connection, token) =>
                DumpAsync(connection, IsOwn(parse) ? TWorker.TemporaryTables : [], token)
            ),
            CreateAction(
                "load",
                "Reads a dump from standard input, and deletes the messages that wait for this worker.",
                (services, parse, connection, token) => LoadAsync<TWorker>(services, connection, GetQueues(parse), parse, token),
                Replace,
                NoCommit,
                DropDamaged
            ),
            CreateAction(
                "commit",
                "Completes 'load --no-commit': deletes the previous tables and the messages that wait for this worker.",
                (services, parse, connection, token) => CommitAsync(services, connection, GetQueues(parse), token)
            ),
            CreateAction(
                "rollback",
                "Returns to the previous tables after 'load --no-commit' or an interrupted 'load'.",
                (_, _, connection, token) => new KeptTables(connection).RollBackAsync(token)
            ),
            CreateAction(
                "purge",
                "After 'load --no-commit', deletes the messages that wait for this worker, so that it can start.",
                (services, parse, connection, token) => PurgeIfReplacedAsync(services, connection, GetQueues(parse), token)
            ),
        };

        static IEnumerable<string> GetQueues(ParseResult parse) =>
            IsOwn(parse) ? WorkerHost.FindQueues<TWorker>() : parse.GetValue(Queues) ?? [];

        Command CreateAction(
            string name,
            string description,
            Func<IServiceProvider, ParseResult, DbConnection, CancellationToken, Task> run,
            params Option[] options
        )
        {
            var command = new Command(name, description);
            foreach (var option in options)
                command.Add(option);
            return command.WithAction<TWorker>(
                (builder, parse) =>
                {
                    // A backup needs no broker.
                    if (name is "load" or "commit" or "purge")
                        builder.AddDeadLetters();
                    if (parse.GetValue(Connection) is { } further)
                        UseConnection(builder, connectionName, further);
                },
                async (services, parse, cancellationToken) =>
                {
                    var database = services.GetRequiredService<TContext>().Database;
                    await database.OpenConnectionAsync(cancellationToken);
                    await run(services, parse, database.GetDbConnection(), cancellationToken);
                    return 0;
                }
            );
        }
    }

    private static bool IsOwn(ParseResult parse) => parse.GetValue(Connection) is null;

    /// <summary>A secret and the settings SQL_* would take precedence over the connection string.</summary>
    private static void UseConnection(IHostApplicationBuilder builder, string own, string further) =>
        builder.Configuration.AddInMemoryCollection([
            new($"ConnectionStrings:{own}", builder.Configuration.GetRequiredConnectionString(further)),
            new("SECRET_NAME", ""),
            new("SQL_HOST", ""),
        ]);

    private static Task PrintAsync<T>(T value) => Console.Out.WriteLineAsync(JsonSerializer.Serialize(value), CancellationToken.None);

    private static async Task<bool> HasDataAsync(DbConnection connection, bool isOwn, CancellationToken cancellationToken)
    {
        if (await new KeptTables(connection).ExistAsync(cancellationToken))
            return true;
        if (isOwn)
            return await InstallationData.ExistsAsync(connection, cancellationToken);

        var rows = await DatabaseTables.CountRowsAsync(connection, cancellationToken);
        return rows.Any(table => table.Value > 0 && table.Key != HistoryRepository.DefaultTableName);
    }

    private static async Task DumpAsync(
        DbConnection connection,
        IReadOnlyCollection<string> withoutRows,
        CancellationToken cancellationToken
    )
    {
        if (await new KeptTables(connection).ExistAsync(cancellationToken))
        {
            throw new InvalidOperationException(
                $"A restore into {connection.Database} is unfinished. Repeat it. Only after a 'database load' of your own, run 'database rollback'."
            );
        }

        await using var output = new StreamWriter(Console.OpenStandardOutput(), Utf8);
        if (await new DumpWriter(connection, output) { WithoutRows = withoutRows }.WriteAsync(cancellationToken) is [_, ..] omitted)
        {
            await Console.Error.WriteLineAsync(
                $"The account of {connection.Database} may not read these definitions. Save them yourself: {string.Join(", ", omitted)}.",
                CancellationToken.None
            );
        }
    }

    private static async Task LoadAsync<TWorker>(
        IServiceProvider services,
        DbConnection connection,
        IEnumerable<string> queues,
        ParseResult parse,
        CancellationToken cancellationToken
    )
        where TWorker : IWorker
    {
        var kept = new KeptTables(connection);
        var hasTables =
            await DatabaseTables.ListAsync(connection, cancellationToken) is [_, ..] || await kept.ExistAsync(cancellationToken);
        if (hasTables && !parse.GetValue(Replace))
            throw new InvalidOperationException($"{connection.Database} has tables. To delete them, stop all services and add --replace.");

        using var input = new StreamReader(Console.OpenStandardInput(), Utf8);
        if (!Console.IsInputRedirected || input.Peek() < 0)
            throw new InvalidOperationException("The dump is missing. Pass it as standard input, for example with 'gzip -dc <file> |'.");

        // Connects without deleting a message, so that an unavailable broker is found before anything changes.
        await PurgeAsync(services, [], cancellationToken);
        if (parse.GetValue(DropDamaged) && await kept.DropDamagedAsync(cancellationToken) is [_, ..] damaged)
        {
            await Console.Error.WriteLineAsync(
                $"Deleted these damaged tables of {connection.Database}: {string.Join(", ", damaged)}.",
                CancellationToken.None
            );
        }

        foreach (var refusal in await new DumpLoader(connection).LoadAsync(input, cancellationToken))
            await Console.Error.WriteLineAsync($"Warning: {refusal}", CancellationToken.None);
        if (IsOwn(parse))
            await TWorker.AdaptRestoredAsync(connection, cancellationToken);
        if (parse.GetValue(NoCommit))
            return;

        try
        {
            await PurgeAsync(services, queues, cancellationToken);
        }
        catch (Exception exception) when (exception is not OperationCanceledException)
        {
            // Catch everything: the waiting messages must not reach the new tables.
            await kept.RollBackAsync(cancellationToken);
            throw;
        }

        await kept.CommitAsync(cancellationToken);
    }

    private static async Task CommitAsync(
        IServiceProvider services,
        DbConnection connection,
        IEnumerable<string> queues,
        CancellationToken cancellationToken
    )
    {
        await PurgeIfReplacedAsync(services, connection, queues, cancellationToken);
        await new KeptTables(connection).CommitAsync(cancellationToken);
    }

    /// <summary>Without an open replacement, the messages belong to the current tables.</summary>
    private static async Task PurgeIfReplacedAsync(
        IServiceProvider services,
        DbConnection connection,
        IEnumerable<string> queues,
        CancellationToken cancellationToken
    )
    {
        if (await new KeptTables(connection).ExistAsync(cancellationToken))
            await PurgeAsync(services, queues, cancellationToken);
    }

    private static Task PurgeAsync(IServiceProvider services, IEnumerable<string> queues, CancellationToken cancellationToken) =>
        ActivatorUtilities.CreateInstance<QueuePurge>(services).RunAsync(queues, cancellationToken);
}
