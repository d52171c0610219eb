using System.CommandLine;
using System.Data.Common;
using System.Text;
using System.Text.Json;
using Microsoft.EntityFrameworkCore;
using Microsoft.Extensions.DependencyInjection;
using ProductPlatform.Database.Dumps;
using ProductPlatform.Messaging;
using ProductPlatform.Messaging.Connection;
using ProductPlatform.Messaging.Contracts;

namespace ProductPlatform.Workers;

/// <summary>
/// Creates the command <c>database</c>, with which backups read and replace the worker's database. They thereby use the credentials, the
/// hosts and the TLS settings of the worker.
/// </summary>
public static class DatabaseCommand
{
    private static readonly UTF8Encoding Utf8 = new(encoderShouldEmitUTF8Identifier: false, throwOnInvalidBytes: true);

    public static Command Create<TWorker, TContext>()
        where TWorker : IWorker
        where TContext : DbContext
    {
        var replace = new Option<bool>("--replace") { Description = "Deletes the existing tables. Stop all services first." };
        return new Command("database", "Reads or replaces the whole database. The commands 'backup' and 'restore' use it.")
        {
            CreateAction(
                "rows",
                "Prints the number of rows of each table as JSON.",
                (_, _, connection, token) => CountAsync(connection, token)
            ),
            CreateAction("dump", "Prints a snapshot of all tables as SQL.", (_, _, connection, token) => DumpAsync(connection, token)),
            CreateAction(
                "load",
                "Reads a dump from standard input, and deletes the messages that wait for this worker.",
                (services, parse, connection, token) => LoadAsync(services, connection, TWorker.Queue, parse.GetValue(replace), token),
                replace
            ),
        };

        static Command CreateAction(
            string name,
            string description,
            Func<IServiceProvider, ParseResult, DbConnection, CancellationToken, Task> run,
            Option? option = null
        )
        {
            var command = option is null ? new Command(name, description) : new Command(name, description) { option };
            return command.WithAction<TWorker>(
                (builder, _) => builder.AddDeadLetters(),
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

    private static async Task CountAsync(DbConnection connection, CancellationToken cancellationToken) =>
        await Console.Out.WriteLineAsync(JsonSerializer.Serialize(await DatabaseTables.CountRowsAsync(connection, cancellationToken)));

    private static async Task DumpAsync(DbConnection connection, CancellationToken cancellationToken)
    {
        if (await DatabaseTables.ListOtherObjectsAsync(connection, cancellationToken) is [_, ..] others)
        {
            await Console.Error.WriteLineAsync(
                $"The dump of {connection.Database} has only tables. Save these views, triggers or routines yourself: {string.Join(", ", others)}."
            );
        }

        await using var output = new StreamWriter(Console.OpenStandardOutput(), Utf8);
        await new DumpWriter(connection, output).WriteAsync(cancellationToken);
    }

    private static async Task LoadAsync(
        IServiceProvider services,
        DbConnection connection,
        string queue,
        bool replace,
        CancellationToken cancellationToken
    )
    {
        if (!replace && await DatabaseTables.ListAsync(connection, cancellationToken) is [_, ..])
            throw new InvalidOperationException($"{connection.Database} has tables. To delete them, stop all services and add --replace.");

        using var input = new StreamReader(Console.OpenStandardInput(), Utf8);
        if (!Console.IsInputRedirected || input.Peek() < 0)
            throw new InvalidOperationException("The dump is missing. Pass it as standard input, for example with 'gzip -dc <file> |'.");

        await ActivatorUtilities.CreateInstance<QueuePurge>(services).RunAsync(Topology.WorkerQueues(queue), cancellationToken);
        await new DumpLoader(connection).ReplaceAsync(input, cancellationToken);
    }
}
