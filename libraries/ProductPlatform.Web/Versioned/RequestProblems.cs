using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http.HttpResults;
using Microsoft.AspNetCore.Routing;
using Microsoft.Net.Http.Headers;

namespace ProductPlatform.Web.Versioned;

/// <summary>Answers requests that the framework can't bind or validate with problem details that name the field.</summary>
public static partial class RequestProblems
{
    public const string TimeRule = "Use a time such as 2027-01-05T09:30:00Z. Write the + of an offset as %2B.";

    public static void AddRequestProblems(this IServiceCollection services)
    {
        // Otherwise, a request that can't be bound gets status 400 without the reason.
        services.Configure<RouteHandlerOptions>(routes => routes.ThrowOnBadRequest = true);
        services.AddSingleton<IProblemDetailsService, FrameworkProblems>();
    }

    public static void UseRequestProblems(this WebApplication app, PathString root) =>
        app.UseWhen(context => context.Request.Path.StartsWithSegments(root), api => api.Use(ExplainAsync));

    public static ValidationProblem FromField(string name, string error) =>
        TypedResults.ValidationProblem(new Dictionary<string, string[]> { [name] = [error] });

    private static async Task ExplainAsync(HttpContext context, RequestDelegate next)
    {
        // JSON is always UTF-8 (RFC 8259). The framework would fail with status 500 for a charset that is quoted or unknown.
        if (MediaTypeHeaderValue.TryParse(context.Request.ContentType, out var type))
            context.Request.ContentType = type.MediaType.Value;

        try
        {
            await next(context);
        }
        catch (BadHttpRequestException exception) when (exception.StatusCode == StatusCodes.Status400BadRequest)
        {
            await FromException(exception).ExecuteAsync(context);
        }
    }

    private static IResult FromException(BadHttpRequestException exception) =>
        exception.InnerException switch
        {
            JsonException { InnerException: JsonException syntax } => FromField("body", $"The JSON is malformed. {syntax.Message}"),
            // Only the message distinguishes an unknown member from a wrong value.
            JsonException { Path: ['$', .. var path] } json when json.Message.Contains("could not be mapped", StringComparison.Ordinal) =>
                FromField(path.TrimStart('.'), "The member is unknown. Check its spelling, or omit it."),
            JsonException { Path: ['$', '.', .. var field] } => FromField(
                field,
                "The value has the wrong JSON type, or isn't valid Unicode."
            ),
            JsonException => FromField("body", "Send a JSON object."),
            _ when Parameter.Match(exception.Message) is { Success: true } match => FromParameter(match.Groups["name"].Value),
            _ => TypedResults.Problem(exception.Message, statusCode: exception.StatusCode),
        };

    private static ValidationProblem FromParameter(string name) =>
        FromField(
            name,
            name switch
            {
                "body" => "Send a JSON object.",
                "after" => "Use the value of 'next' from an earlier page of this list.",
                "since" => TimeRule,
                "limit" => $"Use a whole number from 1 to {Paging.MaxLimit}.",
                _ => "The value is missing or has the wrong type.",
            }
        );

    /// <summary>The framework names the parameter only in the message: <c>Failed to bind parameter "int limit" from "x".</c></summary>
    [GeneratedRegex("""parameter "(?:[^"]* )?(?<name>\w+)" """, RegexOptions.None, 5000)]
    private static partial Regex Parameter { get; }

    /// <summary>Passes the problems of the framework to <see cref="ProblemResponse"/>.</summary>
    private sealed class FrameworkProblems : IProblemDetailsService
    {
        /// <summary>By default, this reports failure unless the response has started. The caller would then repeat a buffered body.</summary>
        public async ValueTask<bool> TryWriteAsync(ProblemDetailsContext context)
        {
            await WriteAsync(context);
            return true;
        }

        public async ValueTask WriteAsync(ProblemDetailsContext context)
        {
            var problem = context.ProblemDetails;
            var status = problem.Status ?? context.HttpContext.Response.StatusCode;
            var response = problem is HttpValidationProblemDetails invalid
                ? new ProblemResponse(status, ProblemResponse.InvalidRequest, ToJsonNames(invalid.Errors))
                : new ProblemResponse(status, problem.Detail);
            await response.ExecuteAsync(context.HttpContext);
        }

        /// <summary>The framework's validation uses the names of the C# properties.</summary>
        private static Dictionary<string, string[]> ToJsonNames(IDictionary<string, string[]> errors) =>
            errors.ToDictionary(error => ToJsonPath(error.Key), error => error.Value);

        private static string ToJsonPath(string path) => string.Join('.', path.Split('.').Select(JsonNamingPolicy.CamelCase.ConvertName));
    }
}
