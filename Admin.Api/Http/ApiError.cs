using Microsoft.Net.Http.Headers;

namespace Admin.Api.Http;

/// <summary>An error response in the format of the Python service, or as RFC 9457 problem details in /api/v2 and on request.</summary>
/// <param name="Key">The JSON property for the message in the Python format.</param>
/// <param name="Fields">The messages of invalid fields. In the Python format, they replace the general message.</param>
internal sealed record ApiError(int Status, string Detail, string Key = "detail", IDictionary<string, string[]>? Fields = null) : IResult
{
    internal static ApiError FromFields(IDictionary<string, string[]> fields) =>
        new(StatusCodes.Status400BadRequest, ProblemResponse.InvalidRequest, Fields: fields);

    internal static ApiError FromField(string name, params string[] errors) =>
        FromFields(new Dictionary<string, string[]> { [name] = errors });

    public Task ExecuteAsync(HttpContext httpContext)
    {
        httpContext.Response.AddVary(HeaderNames.Accept);
        if (Negotiation.IsVersioned(httpContext.Request) || Negotiation.AcceptsProblem(httpContext.Request))
            return new ProblemResponse(Status, Detail, Fields).ExecuteAsync(httpContext);

        return Fields is null
            ? CompactJson.WriteAsync(httpContext, Status, new Dictionary<string, string> { [Key] = Detail })
            : CompactJson.WriteAsync(httpContext, Status, Fields);
    }
}

/// <summary>Ends a write with an error response.</summary>
internal sealed class ApiException(ApiError error) : Exception(error.Detail)
{
    /// <summary>Creates an exception for a request that can't be parsed.</summary>
    internal ApiException(string detail)
        : this(new ApiError(StatusCodes.Status400BadRequest, detail)) { }

    internal ApiError Error => error;

    /// <summary>An endpoint filter that returns the errors of these exceptions.</summary>
    internal static async ValueTask<object?> ReturnErrorAsync(EndpointFilterInvocationContext context, EndpointFilterDelegate next)
    {
        try
        {
            return await next(context);
        }
        catch (ApiException exception)
        {
            return exception.Error;
        }
    }
}

/// <summary>An error about a missing resource.</summary>
internal sealed record ErrorBody(string Error);

/// <summary>An error about the request.</summary>
internal sealed record DetailBody(string Detail);
