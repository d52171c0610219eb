using System.Text.Json.Serialization;
using Microsoft.AspNetCore.WebUtilities;

namespace ProductPlatform.Web.Json;

/// <summary>RFC 9457 problem details. All routes of both APIs write them with this type.</summary>
/// <param name="errors">The messages of invalid fields.</param>
public sealed class ProblemResponse(int status, string? detail, IDictionary<string, string[]>? errors = null) : IResult
{
    /// <summary>The detail of a problem whose fields have messages of their own.</summary>
    public const string InvalidRequest = "The request is not valid.";

    public string Type { get; } = "about:blank";

    public string Title => ReasonPhrases.GetReasonPhrase(status);

    public int Status => status;

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Detail => detail;

    /// <summary>The detail again, for clients of the Flask service.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Message { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public IDictionary<string, string[]>? Errors => errors;

    public Task ExecuteAsync(HttpContext httpContext) => CompactJson.WriteAsync(httpContext, status, this, CompactJson.ProblemMediaType);
}
