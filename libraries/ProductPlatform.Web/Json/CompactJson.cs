using ProductPlatform.Catalogue;

namespace ProductPlatform.Web.Json;

/// <summary>
/// Writes the JSON that existing clients expect: compact, unescaped, and without a charset in the content type. <c>TypedResults.Json</c>
/// would send it in chunks, without a Content-Length.
/// </summary>
public static class CompactJson
{
    public const string MediaType = "application/json";
    public const string ProblemMediaType = "application/problem+json";

    public static JsonSerializerOptions Options { get; } = new(JsonSerializerDefaults.Web) { Converters = { new PlainTextConverter() } };

    /// <summary>Writes a response with Content-Length. The response to a HEAD request has no body.</summary>
    public static Task WriteAsync<T>(HttpContext context, int status, T body, string mediaType = MediaType)
    {
        context.Response.StatusCode = status;
        return SendAsync(context, JsonSerializer.SerializeToUtf8Bytes(body, Options), mediaType);
    }

    public static Task SendAsync(HttpContext context, ReadOnlyMemory<byte> body, string mediaType = MediaType)
    {
        context.Response.ContentType = mediaType;
        context.Response.ContentLength = body.Length;
        return HttpMethods.IsHead(context.Request.Method)
            ? Task.CompletedTask
            : context.Response.Body.WriteAsync(body, context.RequestAborted).AsTask();
    }

    public static ReadOnlyMemory<byte> SerializeRows<T>(IEnumerable<T> rows) => JsonSerializer.SerializeToUtf8Bytes(rows, Options);
}

/// <summary>A result in the format of <see cref="CompactJson"/>. The route must declare its type for the OpenAPI document.</summary>
public sealed class CompactJsonResult<T>(T body, int status = StatusCodes.Status200OK) : IResult
{
    public Task ExecuteAsync(HttpContext httpContext) => CompactJson.WriteAsync(httpContext, status, body);
}
