using System.ComponentModel.DataAnnotations;

namespace Main.Api.PythonPair.Users;

/// <summary>Options for the requests to Admin for users; configuration section <c>AdminUsers</c>.</summary>
internal sealed class AdminUsersOptions
{
    internal const string SectionName = "AdminUsers";

    /// <summary>The address of Admin.Api. By default, service discovery resolves it.</summary>
    [Required]
    public Uri Address { get; set; } = new("http://admin-api");

    /// <summary>The timeouts, retries and circuit breaker of the client, bound to <c>HttpStandardResilienceOptions</c>.</summary>
    public IConfigurationSection? Resilience { get; set; }

    /// <summary>How many likes can wait for a user. Further ones get status 503, so that a slow Admin does not slow down Main.</summary>
    [Range(1, 10_000)]
    public int MaxWaiting { get; set; } = 200;

    [Range(typeof(TimeSpan), "00:00:01", "01:00:00")]
    public TimeSpan RetryAfter { get; set; } = TimeSpan.FromSeconds(5);

    internal void SetRetryAfter(HttpResponse response) =>
        response.Headers.RetryAfter = Math.Ceiling(RetryAfter.TotalSeconds).ToString(CultureInfo.InvariantCulture);
}
