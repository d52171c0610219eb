using System.CommandLine;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.EntityFrameworkCore.Storage;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using ProductPlatform.Messaging.Contracts;
using ProductPlatform.Messaging.Receiving;
using ProductPlatform.Processes;
using ProductPlatform.Processes.CommandLine;
using ProductPlatform.ServiceDefaults;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Workers;

/// <summary>Runs a worker or one of its commands.</summary>
public static class WorkerHost
{
    /// <summary>Runs the command in <paramref name="args"/>. Without a command, runs the worker until it is stopped.</summary>
    /// <returns>The exit code. After a failure, it is 1 and standard error contains the reason.</returns>
    public static async Task<int> RunAsync<TWorker>(string[] args, params IEnumerable<Command> commands)
        where TWorker : IWorker
    {
        if (args is [PlatformVersion.Argument])
            return PlatformVersion.Print();

        var path = new Argument<string>("path") { DefaultValueFactory = _ => Probe.DefaultPath, Description = "The path of the request." };
        var probe = new Command(Probe.Argument, "Checks the health of the running worker. Container engines use this command.") { path };
        probe.SetAction((parse, cancellationToken) => Probe.RunAsync(parse.GetRequiredValue(path), cancellationToken));
        var root = new RootCommand(TWorker.Description) { DeadLetterCommand<TWorker>.Create(), probe, CreateSettingsCheck<TWorker>() };
        foreach (var command in commands)
            root.Add(command);
        root.SetAction(
            async (parse, cancellationToken) =>
            {
                await using var app = Build<TWorker>([.. parse.UnmatchedTokens]);
                await app.StartAsync(cancellationToken);
                await app.WaitForShutdownAsync(cancellationToken);
            }
        );

        // The host reads settings such as --urls=…. It also handles SIGTERM, so that the consumer can finish the current batch.
        // A mistyped command must not start the worker.
        var startsWithCommand =
            args is [[var letter, ..] word, ..] && char.IsLetter(letter) && !word.Contains('=', StringComparison.Ordinal);
        root.TreatUnmatchedTokensAsErrors = startsWithCommand;
        try
        {
            return await root.Parse(args)
                .InvokeAsync(new InvocationConfiguration { ProcessTerminationTimeout = null, EnableDefaultExceptionHandler = false });
        }
        catch (Exception exception)
        {
            // Catch everything: report the error and exit.
            await Console.Error.WriteLineAsync(
                StartFailure.Explain(exception) is { } line ? $"Configuration error: {line}" : $"Unhandled exception: {exception}"
            );
            return 1;
        }
    }

    public static WebApplication Build<TWorker>(params string[] args)
        where TWorker : IWorker
    {
        var builder = CreateBuilder<TWorker>(args);
        TWorker.AddWork(builder);
        if (Subscription.Find(builder.Services).Find(queue => Topology.GetService(queue.Name) != TWorker.Queue) is { } foreign)
        {
            throw new ConfigurationException(
                $"The queue '{foreign.Name}' must be named '{TWorker.Queue}' or begin with '{TWorker.Queue}.'. Otherwise, the commands don't find its dead letters."
            );
        }

        builder.AddQueueReport(TWorker.Queue);
        var app = builder.Build();
        app.UseMiddleware<DatabaseErrorMiddleware>();
        TWorker.Map(app);
        app.MapMethods("/ready", [HttpMethods.Get, HttpMethods.Head], GetReadinessAsync);
        app.MapDefaultEndpoints();
        return app;
    }

    /// <summary>Returns the queues of a worker, for a command that runs without its consumers.</summary>
    internal static List<string> FindQueues<TWorker>()
        where TWorker : IWorker
    {
        var builder = CreateBuilder<TWorker>();
        TWorker.AddWork(builder);
        return Subscription.Find(builder.Services).ConvertAll(queue => queue.Name);
    }

    /// <summary>Creates a builder with the services that the worker and its commands share.</summary>
    public static WebApplicationBuilder CreateBuilder<TWorker>(params string[] args)
        where TWorker : IWorker
    {
        var builder = WebApplication.CreateBuilder(args);
        builder.AddServiceDefaults(TWorker.Name);
        builder.AddProcessServices();
        builder.AddWebDefaults();
        TWorker.AddData(builder);
        return builder;
    }

    /// <summary>
    /// Sets the action of an operator command. It runs with the services of the worker, without starting the consumers. Warnings and errors
    /// are written to standard error, because the command uses standard output.
    /// </summary>
    /// <param name="run">Returns the exit code. After an exception, it is 1 and standard error contains the reason.</param>
    public static Command WithAction<TWorker>(
        this Command command,
        Action<IHostApplicationBuilder, ParseResult> addServices,
        Func<IServiceProvider, ParseResult, CancellationToken, Task<int>> run
    )
        where TWorker : IWorker
    {
        command.SetAction(
            async (parse, cancellationToken) =>
            {
                try
                {
                    var builder = CreateBuilder<TWorker>();
                    addServices(builder, parse);
                    builder.Logging.AddConsole(console => console.LogToStandardErrorThreshold = LogLevel.Trace);
                    builder.Logging.AddFilter<ConsoleLoggerProvider>(category: null, LogLevel.Warning);
                    await using var app = builder.Build();
                    await using var scope = app.Services.CreateAsyncScope();
                    return await run(scope.ServiceProvider, parse, cancellationToken);
                }
                catch (RetryLimitExceededException exception)
                {
                    await Console.Error.WriteLineAsync(
                        $"The database is unavailable: {exception.GetBaseException().Message} Start it, or set its ConnectionStrings__ "
                            + "variable, or SQL_HOST, SQL_USER, SQL_PASSWORD and SQL_DATABASE.",
                        CancellationToken.None
                    );
                    return 1;
                }
                catch (Exception exception) when (exception is not OperationCanceledException)
                {
                    // Catch everything. Print only the message, because it says what to do.
                    await Console.Error.WriteLineAsync(exception.Message, CancellationToken.None);
                    return 1;
                }
            }
        );
        return command;
    }

    /// <summary>Returns the connection string of another database, from which a command reads.</summary>
    public static string GetRequiredConnectionString(this IConfiguration configuration, string name) =>
        configuration.GetConnectionString(name) is { Length: > 0 } connectionString
            ? connectionString
            : throw new InvalidOperationException(
                $"The connection string '{name}' is missing. Set ConnectionStrings__{name}, for example to "
                    + "'Server=db.example;Database=main;User ID=reader;Password=…'."
            );

    private static async Task<IResult> GetReadinessAsync(FirstRead firstRead, CancellationToken cancellationToken) =>
        await firstRead.HasSucceededAsync(cancellationToken)
            ? TypedResults.Ok(new { status = "ok" })
            : TypedResults.Json(new { status = "starting" }, statusCode: StatusCodes.Status503ServiceUnavailable);

    private static Command CreateSettingsCheck<TWorker>()
        where TWorker : IWorker
    {
        var json = new Option<bool>(SettingsValidation.JsonOption) { Description = "Prints the valid keys and the warnings as JSON." };
        var command = new Command(SettingsValidation.Argument, "Validates the settings without starting the worker.") { json };
        command.SetAction(
            async (parse, _) =>
            {
                await using var app = Build<TWorker>();
                return await SettingsValidation.RunAsync(app.Services, parse.GetValue(json));
            }
        );
        return command;
    }
}
