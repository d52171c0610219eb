namespace ProductPlatform.Database.Changes;

/// <summary>What all caches of a database share.</summary>
public sealed record CacheSource<TContext>(VersionReader<TContext> Versions, CacheReloader<TContext> Reloader, TimeProvider Time)
    where TContext : DbContext;

public static class CacheSourceExtensions
{
    /// <param name="countProducts">Returns the size of the catalogue, with which the pause between two complete reads grows.</param>
    public static IServiceCollection AddCacheSource<TContext>(
        this IServiceCollection services,
        Func<TContext, CancellationToken, Task<int>> countProducts
    )
        where TContext : DbContext =>
        services
            .AddSingleton<VersionReader<TContext>>()
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<CacheReloader<TContext>>(provider, countProducts))
            .AddHostedService(provider => provider.GetRequiredService<CacheReloader<TContext>>())
            .AddSingleton<CacheSource<TContext>>();
}
