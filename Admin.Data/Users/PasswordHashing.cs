using System.Threading.RateLimiting;
using ProductPlatform.Catalogue;

namespace Admin.Data.Users;

/// <summary>Thrown when too many passwords are waiting to be hashed.</summary>
public sealed class HashingBusyException() : Exception("Too many passwords are being checked. Try again in a few seconds.");

/// <summary>Hashes passwords on a limited number of processors. Each hash takes 0.1 seconds or longer.</summary>
public sealed class PasswordHashing(IPasswordHasher<User> hasher) : IDisposable
{
    private const int MaxQueuedPerProcessor = 20;

    private readonly ConcurrencyLimiter _limiter = new(
        new ConcurrencyLimiterOptions { PermitLimit = Processors, QueueLimit = Processors * MaxQueuedPerProcessor }
    );

    // Hashes don't depend on the user.
    internal static User AnyUser { get; } = new() { Name = "" };

    internal static int Processors { get; } = Math.Max(1, Environment.ProcessorCount - 1);

    /// <summary>The maximum number of passwords that are hashed or waiting at the same time.</summary>
    internal static int Capacity => Processors * (1 + MaxQueuedPerProcessor);

    /// <summary>Hashes a new password. Call this before a transaction starts, because it is slow and may have to wait.</summary>
    /// <exception cref="HashingBusyException"></exception>
    public Task<string> HashAsync(string password, CancellationToken cancellationToken) =>
        RunAsync(() => hasher.HashPassword(AnyUser, CanonicalForm.Compose(password)), cancellationToken);

    internal async Task<T> RunAsync<T>(Func<T> hash, CancellationToken cancellationToken)
    {
        using var lease = await _limiter.AcquireAsync(cancellationToken: cancellationToken);
        return lease.IsAcquired ? hash() : throw new HashingBusyException();
    }

    public void Dispose() => _limiter.Dispose();
}
