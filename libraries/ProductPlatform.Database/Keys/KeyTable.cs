using System.Runtime.ExceptionServices;
using System.Xml.Linq;
using Microsoft.AspNetCore.DataProtection.Repositories;

namespace ProductPlatform.Database.Keys;

/// <summary>
/// Stores the data protection keys in the database, so that all replicas share them and they survive a restart. The EF Core package for
/// this would write unencrypted keys to the debug log.
/// </summary>
internal sealed class KeyTable<TContext>(IServiceScopeFactory scopes, TimeProvider time) : IXmlRepository
    where TContext : DbContext
{
    /// <summary>How long the last exception is thrown again without another attempt.</summary>
    private static readonly TimeSpan FailureCacheTime = TimeSpan.FromSeconds(1);

    private volatile Failure? _lastFailure;

    public IReadOnlyCollection<XElement> GetAllElements() =>
        Execute(db => db.Set<ProtectionKey>().AsNoTracking().Select(key => key.Xml).ToList()).ConvertAll(xml => XElement.Parse(xml));

    public void StoreElement(XElement element, string friendlyName) =>
        Execute(db =>
        {
            db.Add(new ProtectionKey { Name = friendlyName, Xml = element.ToString(SaveOptions.DisableFormatting) });
            return db.SaveChanges();
        });

    /// <summary>Makes a single attempt, because ASP.NET Core reads the keys at startup, which must not wait for an unavailable database.
    /// After a failure, calls fail immediately for a short time, because each waiting request blocks a thread.</summary>
    private T Execute<T>(Func<TContext, T> operation)
    {
        if (_lastFailure is { } last && time.GetElapsedTime(last.At) < FailureCacheTime)
            last.Exception.Throw();

        try
        {
            using var scope = scopes.CreateScope();
            var db = scope.ServiceProvider.GetRequiredService<TContext>();
            return new MySqlRetryingExecutionStrategy(db, maxRetryCount: 0).Execute(() => operation(db));
        }
        catch (Exception exception)
        {
            _lastFailure = new Failure(ExceptionDispatchInfo.Capture(exception), time.GetTimestamp());
            throw;
        }
    }

    private sealed record Failure(ExceptionDispatchInfo Exception, long At);
}

/// <summary>A data protection key, which encrypts cookies and antiforgery tokens.</summary>
public sealed class ProtectionKey
{
    public int Id { get; private set; }
    public required string Name { get; init; }
    public required string Xml { get; init; }
}
