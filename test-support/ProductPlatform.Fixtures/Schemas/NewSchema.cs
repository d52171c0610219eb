using System.Collections.Concurrent;
using Microsoft.EntityFrameworkCore;

namespace ProductPlatform.Fixtures.Schemas;

/// <summary>The schema that <c>migrate</c> creates in an empty database. The migrations of each context run once for all tests.</summary>
internal static class NewSchema
{
    private static readonly ConcurrentDictionary<Type, Lazy<Task<IReadOnlyList<string>>>> Schemas = new();

    internal static Task<IReadOnlyList<string>> GetAsync<TContext>()
        where TContext : DbContext => Schemas.GetOrAdd(typeof(TContext), _ => new(CreateAsync<TContext>)).Value;

    private static async Task<IReadOnlyList<string>> CreateAsync<TContext>()
        where TContext : DbContext
    {
        await using var created = await MigrationScenario<TContext>.CreateAsync();
        await created.MigrateAsync();
        return await DatabaseImage.ReadSchemaAsync(created.Database);
    }
}
