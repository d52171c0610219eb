using System.Diagnostics.Metrics;
using ProductPlatform.Database.Jobs;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace ProductPlatform.Database.Retention;

public static class RetentionExtensions
{
    /// <summary>Applies <paramref name="rules"/> in this process, in their order. Several replicas can do so at the same time.</summary>
    public static void AddRetention<TContext>(this IHostApplicationBuilder builder, params IEnumerable<RetentionRule<TContext>> rules)
        where TContext : DbContext
    {
        builder.Services.AddHostedService<RetentionService<TContext>>();
        foreach (var rule in rules)
            builder.Services.AddSingleton(rule);
    }
}

/// <summary>Deletes expired rows every ten minutes.</summary>
public sealed class RetentionService<TContext>(IServiceProvider services, IMeterFactory meters, TimeProvider time)
    : PeriodicJob(services, "retention", firstRun: TimeSpan.FromMinutes(10), interval: TimeSpan.FromMinutes(10))
    where TContext : DbContext
{
    private readonly Counter<long> _deleted = meters
        .Create("ProductPlatform.Retention")
        .CreateCounter<long>("retention.deleted", "{row}", "Rows deleted because they were older than configured.")
        .StartAtZero("table", services.GetServices<RetentionRule<TContext>>().Select(rule => rule.Table));

    protected override async Task<int> RunAsync(IServiceProvider scope, CancellationToken cancellationToken)
    {
        var total = 0;
        List<(string Table, Exception Cause)> failures = [];
        foreach (var rule in scope.GetServices<RetentionRule<TContext>>())
        {
            try
            {
                total += await DeleteExpiredAsync(scope, rule, cancellationToken);
            }
            catch (Exception exception) when (!cancellationToken.IsCancellationRequested)
            {
                // Catch everything: one failing table must not prevent the cleanup of the others.
                failures.Add((rule.Table, exception));
            }
        }

        var tables = string.Join(", ", failures.Select(failure => failure.Table));
        return failures is []
            ? total
            : throw new InvalidOperationException($"Expired rows of {tables} could not be deleted.", failures[0].Cause);
    }

    private async Task<int> DeleteExpiredAsync(IServiceProvider scope, RetentionRule<TContext> rule, CancellationToken cancellationToken)
    {
        var oldest = time.GetUtcNow().UtcDateTime - rule.Keep(scope);
        var total = 0;
        int deleted;
        do
        {
            deleted = await rule.DeleteAsync(scope.GetRequiredService<TContext>(), oldest, cancellationToken);
            _deleted.Add(deleted, new KeyValuePair<string, object?>("table", rule.Table));
            total += deleted;
        } while (deleted > 0);

        return total;
    }
}
