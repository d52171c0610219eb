using Admin.Importing.Planning;
using ProductPlatform.Catalogue;

namespace Admin.Application.Spreadsheets;

/// <summary>Reads from the history what products were like when they were exported.</summary>
internal static class ExportedStates
{
    /// <summary>Returns the products that have changed since, unless their history has expired.</summary>
    internal static async Task<Dictionary<int, ExportedState>> ReadExportedAsync(
        this AdminDbContext db,
        ProductTable table,
        KnownProducts known,
        CancellationToken cancellationToken
    )
    {
        Dictionary<int, long> versions = [];
        foreach (var row in table.Products)
        {
            if (known.FindExportedVersion(row) is { } version && known.FindById(row.Id) is { } product && version < product.Version)
                versions.TryAdd(product.Id, version);
        }

        Dictionary<int, ExportedState> exported = [];
        foreach (var products in versions.Keys.Chunk(KnownProductsReader.ValuesPerQuery))
        {
            // The entries of an import have the time of its entry in the audit log.
            var entries = await db
                .ProductHistory.Where(entry => products.Contains(entry.ProductId))
                .OrderBy(entry => entry.Version)
                .Select(entry => new Entry(
                    entry.Id,
                    entry.ProductId,
                    entry.Version,
                    db.AuditLog.Any(audit => audit.At == entry.ChangedAt && audit.Kind == AuditKind.Imported)
                ))
                .ToListAsync(cancellationToken);
            var needed = entries.GroupBy(entry => entry.ProductId, (id, history) => Select([.. history], versions[id])).ToList();
            var ids = needed.SelectMany(chosen => chosen).Distinct().ToList();
            var states = await db
                .ProductHistory.AsNoTracking()
                .Where(entry => ids.Contains(entry.Id))
                .ToDictionaryAsync(
                    entry => entry.Id,
                    entry => new ProductSnapshot(entry.ProductId, entry.Content, entry.Hidden, entry.Likes),
                    cancellationToken
                );
            foreach (var chosen in needed.Where(chosen => chosen.Length > 0 && chosen.All(states.ContainsKey)))
            {
                var lastImport = chosen is [_, var before, var after] ? new ImportedChange(states[before], states[after]) : null;
                exported[states[chosen[0]].Id] = new ExportedState(states[chosen[0]], lastImport);
            }
        }

        return exported;
    }

    /// <summary>Returns the exported entry, followed by those before and after the last import since, if there is one.</summary>
    private static long[] Select(List<Entry> history, long version)
    {
        // A version that only repeats an event has no entry.
        var exported = history.FindLastIndex(entry => entry.Version <= version);
        var import = history.FindLastIndex(entry => entry.IsImport);
        return exported < 0 ? []
            : import > exported ? [history[exported].Id, history[import - 1].Id, history[import].Id]
            : [history[exported].Id];
    }

    private sealed record Entry(long Id, int ProductId, long Version, bool IsImport);
}
