using System.CommandLine;
using System.Runtime.CompilerServices;
using Dapper;
using Main.Data.Likes;
using MySqlConnector;
using ProductPlatform.Database.Transactions;
using ProductPlatform.Workers;

namespace Main.Worker;

/// <summary>
/// The command <c>import</c>, which copies the likes of the Flask service. Exit code 0: all likes are stored. 1: the likes could not be
/// read or stored. 2: some likes belong to products that Main does not have.
/// </summary>
internal static class ImportCommand
{
    private const int PageSize = 5000;

    internal static Command Create() =>
        new Command(
            "import",
            "Imports the likes of the Flask service. Run the import of Admin.Worker first. The source database, ConnectionStrings__flask, is not changed."
        ).WithAction<MainWorker>((builder, _) => builder.Services.AddScoped<LikeImport>(), RunAsync);

    private static async Task<int> RunAsync(IServiceProvider services, ParseResult parse, CancellationToken cancellationToken)
    {
        var import = services.GetRequiredService<LikeImport>();
        var flask = services.GetRequiredService<IConfiguration>().GetRequiredConnectionString("flask");
        var output = parse.InvocationConfiguration.Output;
        var (read, added, unknown) = (0, 0, 0);
        await foreach (var page in ReadPagesAsync(flask, cancellationToken))
        {
            var outcome = await import.StoreAsync([.. page.Select(row => new ImportedLike(row.User, row.Product))], cancellationToken);
            (read, added, unknown) = (read + page.Count, added + outcome.Added, unknown + outcome.UnknownProducts);
            if (page.Count == PageSize)
                await output.WriteLineAsync($"likes: {read} read so far", CancellationToken.None);
        }

        await output.WriteLineAsync(
            $"likes: {read} read, {added} added, {read - added - unknown} already stored or duplicate",
            CancellationToken.None
        );
        if (unknown == 0)
            return 0;

        await output.WriteLineAsync(
            $"! {unknown} likes belong to products that Main does not have. If Admin has these products, run the import again after their events have arrived. "
                + "Likes of deleted products are not imported.",
            CancellationToken.None
        );
        return 2;
    }

    private static async IAsyncEnumerable<List<(int Id, int User, int Product)>> ReadPagesAsync(
        string connectionString,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        await using var connection = new MySqlConnection(connectionString);
        await connection.OpenWithDefaultsAsync(cancellationToken);
        var after = 0;
        while (true)
        {
            var page = (
                await connection.QueryAsync<(int Id, int User, int Product)>(
                    new CommandDefinition(
                        $"""
                        SELECT id, user_id, product_id FROM product_user
                        WHERE id > @after AND user_id IS NOT NULL AND product_id IS NOT NULL ORDER BY id LIMIT {PageSize}
                        """,
                        new { after },
                        cancellationToken: cancellationToken
                    )
                )
            ).AsList();
            if (page is not [.., var last])
                yield break;

            yield return page;
            after = last.Id;
        }
    }
}
