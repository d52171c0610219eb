using System.Data.Common;
using Admin.Data.Import;
using MySqlConnector;
using Npgsql;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Processes.CommandLine;

namespace Admin.Worker.Import;

/// <summary>
/// The command <c>import</c> imports the data of the Python services. Exit codes: 0 if everything was imported, 1 if data could not be read
/// or stored, 2 if the output lists problems that an operator should check.
/// </summary>
internal static class ImportCommand
{
    private static readonly Option<string> Engine = new("--engine")
    {
        Description = "The database engine of the Django service.",
        DefaultValueFactory = _ => "mysql",
    };

    internal static Command Create()
    {
        Engine.AcceptOnlyFromAmong("mysql", "postgresql");
        return new Command(
            "import",
            "Imports products, users and accounts from the Python services, whose databases are only read. Set "
                + "ConnectionStrings__django and ConnectionStrings__flask. To import the likes, run the import of Main.Worker afterward."
        )
        {
            Engine,
        }.WithAction<AdminWorker>((builder, _) => AddImport(builder), RunAsync);
    }

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var settings = services.GetRequiredService<IConfiguration>();
        var output = parse.InvocationConfiguration.Output;
        var likes = await FlaskLikes.ReadAsync(settings.GetRequiredConnectionString("flask"), cancellationToken);
        var source = settings.GetRequiredConnectionString("django");
        await using DbConnection connection =
            parse.GetRequiredValue(Engine) == "postgresql" ? new NpgsqlConnection(source) : new MySqlConnection(source);
        var django = new DjangoDatabase(connection);
        var import = services.GetRequiredService<PairImport>();
        var problems = await CommandTrail.RunAsync(
            services,
            "import",
            async () =>
            {
                await connection.OpenWithDefaultsAsync(cancellationToken);
                return await import.RunAsync(django, likes, output, cancellationToken);
            },
            problems =>
                AuditText.FromList(
                    AuditPhrase.Added.With(string.Join(", ", import.Added.Select(part => $"{part.Count} {part.What}"))),
                    AuditPhrase.Problems.With(problems)
                )
        );
        var commands = services.GetRequiredService<PrintedCommands>();
        await output.WriteLineAsync(
            $"Admin.Api publishes the products. When Main has them, run {commands.Create("main-worker", "import")}, "
                + $"then {commands.Create(AdminWorker.Name, "reconcile")}.",
            CancellationToken.None
        );
        return problems == 0 ? 0 : 2;
    }

    private static void AddImport(IHostApplicationBuilder builder)
    {
        builder.AddUsers();
        builder.Services.AddScoped<DjangoProductImport>();
        builder.Services.AddScoped<DjangoUserImport>();
        builder.Services.AddScoped<DjangoAccountImport>();
        builder.Services.AddScoped<PairImport>();
    }
}
