using System.Net;
using System.Text.Json;
using System.Text.Json.Serialization;
using Polly.CircuitBreaker;
using Polly.RateLimiting;
using Polly.Timeout;
using ProductPlatform.ServiceDefaults.Monitoring;

namespace Main.Api.PythonPair.Users;

/// <summary>Requests the users of likes from Admin. If a request fails, it logs the reason and returns no users.</summary>
internal sealed partial class AdminUsers(
    HttpClient http,
    [FromKeyedServices(nameof(AdminUsers))] LastingFailure failure,
    ILogger<AdminUsers> logger
)
{
    private const int MaxParallelRequests = 32;

    /// <summary>
    /// Requests up to <paramref name="count"/> random users. Returns an empty list if Admin has no users or the request fails.
    /// </summary>
    /// <param name="needed">The number of users that are needed immediately. If Admin does not support requests for several users, each one
    /// needs a request.</param>
    internal async Task<IReadOnlyList<int>> PickAsync(int count, int needed, CancellationToken cancellationToken)
    {
        try
        {
            if (count > 1 && await PickManyAsync(count, cancellationToken) is { } users)
                return Received(users);

            var requests = Enumerable.Range(0, Math.Min(needed, MaxParallelRequests)).Select(_ => PickOneAsync(cancellationToken));
            return Received([.. (await Task.WhenAll(requests)).OfType<int>()]);
        }
        catch (Exception exception) when (IsUnavailable(exception))
        {
            // Log no stack trace, because every like fails here while Admin is unavailable.
            var fault = exception.GetType().Name;
            var level = failure.Add(fault);
            Log.RequestFailed(logger, level, fault, exception.Message);
            return [];
        }
    }

    internal async Task<bool> IsReachableAsync(CancellationToken cancellationToken)
    {
        try
        {
            await PickManyAsync(1, cancellationToken);
            return true;
        }
        catch (Exception exception) when (IsUnavailable(exception))
        {
            return false;
        }
    }

    private static bool IsUnavailable(Exception exception) =>
        exception is HttpRequestException or TimeoutRejectedException or BrokenCircuitException or RateLimiterRejectedException;

    private IReadOnlyList<int> Received(IReadOnlyList<int> users)
    {
        if (users.Count > 0 && failure.End())
            Log.Recovered(logger);
        return users;
    }

    private async Task<IReadOnlyList<int>?> PickManyAsync(int count, CancellationToken cancellationToken)
    {
        using var response = await http.GetAsync(new Uri($"/internal/users?count={count}", UriKind.Relative), cancellationToken);
        return response.StatusCode == HttpStatusCode.OK ? ReadIds(await response.Content.ReadAsByteArrayAsync(cancellationToken)) : null;
    }

    private async Task<int?> PickOneAsync(CancellationToken cancellationToken)
    {
        using var response = await http.GetAsync(new Uri("/api/user", UriKind.Relative), cancellationToken);
        if (response.StatusCode != HttpStatusCode.OK)
        {
            var level = failure.Add($"{response.StatusCode}");
            Log.Refused(logger, level, (int)response.StatusCode);
            return null;
        }

        var id = ReadId(await response.Content.ReadAsByteArrayAsync(cancellationToken));
        if (id is null && failure.Add("unexpected") == LogLevel.Warning)
            Log.UnexpectedResponse(logger);
        return id;
    }

    /// <summary>Reads the ID in <c>{"id":n}</c>. Returns null if it is not a positive integer.</summary>
    internal static int? ReadId(ReadOnlySpan<byte> body) => Read(body)?.Id is { } id and > 0 ? id : null;

    /// <summary>Reads the IDs in <c>{"ids":[n,…]}</c>. Returns null if the list is empty or contains an invalid ID.</summary>
    internal static IReadOnlyList<int>? ReadIds(ReadOnlySpan<byte> body) =>
        Read(body)?.Ids is { Count: > 0 } ids && ids.All(id => id > 0) ? ids : null;

    private static UserBody? Read(ReadOnlySpan<byte> body)
    {
        try
        {
            return JsonSerializer.Deserialize<UserBody>(body);
        }
        catch (JsonException)
        {
            return null;
        }
    }

    private sealed record UserBody(
        [property: JsonPropertyName("id")] int? Id = null,
        [property: JsonPropertyName("ids")] IReadOnlyList<int>? Ids = null
    );

    private static partial class Log
    {
        [LoggerMessage("The request for a random user failed: Admin returned status {Status}.")]
        internal static partial void Refused(ILogger logger, LogLevel level, int status);

        [LoggerMessage(LogLevel.Warning, "Admin returned an unexpected response to the request for a random user.")]
        internal static partial void UnexpectedResponse(ILogger logger);

        [LoggerMessage("The request for a random user failed: {Fault}: {Message}")]
        internal static partial void RequestFailed(ILogger logger, LogLevel level, string fault, string message);

        [LoggerMessage(LogLevel.Information, "Admin returns random users again.")]
        internal static partial void Recovered(ILogger logger);
    }
}
