using Admin.Data.Import;

namespace Admin.Worker.Import;

/// <summary>
/// Imports users, accounts and products of the Python services. Each page is stored in its own transaction. If the import is interrupted,
/// run it again: it adds what is missing.
/// </summary>
internal sealed class PairImport(DjangoProductImport products, DjangoUserImport users, DjangoAccountImport accounts)
{
    /// <summary>The number of rows added, by kind.</summary>
    internal List<(string What, int Count)> Added { get; } = [];

    /// <returns>The number of problems that an operator should check.</returns>
    internal async Task<int> RunAsync(DjangoDatabase django, FlaskLikes likes, TextWriter output, CancellationToken cancellationToken)
    {
        var problems = 0;
        var sourceUsers = await django.ReadUsersAsync(cancellationToken);
        // Import users first, so that accounts get higher IDs.
        if (sourceUsers is not null)
        {
            problems += await StoreAsync(
                "users",
                sourceUsers,
                page => users.StoreAsync([.. page.Select(row => row.ToUser())], cancellationToken),
                output
            );
        }

        await accounts.StoreAsync(await django.ReadGroupsAsync(cancellationToken), cancellationToken);
        problems += await StoreAsync(
            "accounts",
            django.ReadAccountsAsync(keepIds: sourceUsers is null, cancellationToken).Select(account => new[] { account }),
            page => accounts.StoreAsync(page[0], cancellationToken),
            output
        );
        problems += await StoreAsync(
            "products",
            django.ReadProductsAsync(cancellationToken),
            page => products.StoreAsync([.. page.Select(row => row.ToProduct(likes.Counts.GetValueOrDefault(row.Id)))], cancellationToken),
            output
        );
        await products.ReserveIdsAsync(likes.HighestId, cancellationToken);
        return problems;
    }

    private async Task<int> StoreAsync<T>(
        string what,
        IAsyncEnumerable<T[]> pages,
        Func<T[], Task<DjangoImportOutcome>> store,
        TextWriter output
    )
    {
        var (read, added, problems) = (0, 0, 0);
        await foreach (var page in pages)
        {
            var outcome = await store(page);
            read += page.Length;
            added += outcome.Added;
            problems += outcome.Problems.Count;
            foreach (var problem in outcome.Problems)
                await output.WriteLineAsync($"! {problem}");
            if (read / 5000 != (read - page.Length) / 5000)
                await output.WriteLineAsync($"{what}: {read} read so far");
        }

        Added.Add((what, added));
        await output.WriteLineAsync($"{what}: {read} read, {added} added, {read - added} unchanged");
        return problems;
    }
}
