namespace ProductPlatform.Database.Changes;

/// <summary>What all copies of a database share.</summary>
public sealed record CopySource<TContext>(VersionReader<TContext> Versions, ChecksumWatch<TContext> Watch, TimeProvider Time)
    where TContext : DbContext;

public static class CopySourceExtensions
{
    /// <param name="interval">The time between two checksums of empty tables.</param>
    /// <param name="entities">The products, followed by the other tables from which the copies are made.</param>
    public static IServiceCollection AddCopySource<TContext>(this IServiceCollection services, TimeSpan interval, params Type[] entities)
        where TContext : DbContext =>
        services
            .AddSingleton<VersionReader<TContext>>()
            .AddSingleton(provider => ActivatorUtilities.CreateInstance<ChecksumWatch<TContext>>(provider, interval, entities))
            .AddSingleton<CopySource<TContext>>();
}
