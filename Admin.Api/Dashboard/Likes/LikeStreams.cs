using System.Collections.Concurrent;
using System.Net.ServerSentEvents;
using System.Runtime.CompilerServices;

namespace Admin.Api.Dashboard.Likes;

/// <summary>Sends like counts as server-sent events: all counts first, then those that change. A stream ends with the user's access.</summary>
internal sealed class LikeStreams(
    IServiceScopeFactory scopes,
    IOptions<SessionLimits> limits,
    IHostApplicationLifetime lifetime,
    TimeProvider time
)
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan ReconnectionInterval = TimeSpan.FromSeconds(3);

    /// <summary>An empty event after this time keeps proxies from closing the connection.</summary>
    private static readonly TimeSpan MaxSilence = TimeSpan.FromSeconds(15);

    private readonly ConcurrentDictionary<int, SemaphoreSlim> _freeStreamsByUser = new();

    internal IResult Open(HttpContext context, int[] products)
    {
        var freeStreams = _freeStreamsByUser.GetOrAdd(context.User.Id(), _ => new SemaphoreSlim(limits.Value.StreamsPerUser));
        if (!freeStreams.Wait(0))
        {
            context.Response.Headers.RetryAfter = "60";
            return TypedResults.StatusCode(StatusCodes.Status429TooManyRequests);
        }

        context.Response.OnCompleted(() => Task.FromResult(freeStreams.Release()));
        return TypedResults.ServerSentEvents(WatchAsync(context.User, products, context.RequestAborted));
    }

    private async IAsyncEnumerable<SseItem<string>> WatchAsync(
        ClaimsPrincipal viewer,
        int[] products,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
    {
        Dictionary<int, ulong> previous = [];
        var nextHeartbeat = DateTimeOffset.MinValue;
        while (
            !lifetime.ApplicationStopping.IsCancellationRequested
            && await ReadAsync(viewer, products, previous, cancellationToken) is { } counts
        )
        {
            var changed = counts.Where(count => !previous.Contains(count)).ToDictionary();
            if (changed.Count > 0 || time.GetUtcNow() >= nextHeartbeat)
            {
                yield return new SseItem<string>(JsonSerializer.Serialize(changed)) { ReconnectionInterval = ReconnectionInterval };
                nextHeartbeat = time.GetUtcNow() + MaxSilence;
            }

            previous = counts;
            await Task.Delay(Interval, time, cancellationToken);
        }
    }

    /// <summary>Returns the counts, the previous ones while the database is unavailable, or null if the viewer has lost access.</summary>
    private async Task<Dictionary<int, ulong>?> ReadAsync(
        ClaimsPrincipal viewer,
        int[] products,
        Dictionary<int, ulong> previous,
        CancellationToken cancellationToken
    )
    {
        await using var scope = scopes.CreateAsyncScope();
        var db = scope.ServiceProvider.GetRequiredService<AdminDbContext>();
        try
        {
            if (await db.Users.FindAsync([viewer.Id()], cancellationToken) is not { IsActive: true, IsStaff: true } user)
            {
                return null;
            }

            var sessions = await scope.ServiceProvider.GetRequiredService<Sessions>().ListAsync(user, cancellationToken);
            var rights = await UserRights.ReadAsync(db, user, cancellationToken);
            var hasAccess = sessions.Exists(session => session.Id == viewer.Session()) && rights.Can(Permissions.ViewProducts);
            return hasAccess ? await LiveLikes.ReadCountsAsync(db, products, cancellationToken) : null;
        }
        catch (Exception exception) when (DatabaseFailure.IsUnavailable(exception))
        {
            return previous;
        }
    }
}
